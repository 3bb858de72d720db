// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/jobs/restore_steps.h"

#include "nodecore/admin/backup/pool_port.h"
#include "nodecore/admin/backup/whole_restore.h"
#include "nodecore/admin/servers/jobs/backup_jobs.h"
#include "nodecore/protocol/route.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

class JobPort final : public PoolPort {
public:
    explicit JobPort(const Job& job)
        : m_job(job)
    {}
    bool isInterrupted() const override { return m_job.stop.stop_requested(); }

private:
    const Job& m_job;
};

std::function<void(int, qint64)> keysDoneIn(const Step& step, const QString& participle)
{
    return [&step, participle](int segments, qint64 keys) {
        step.report(u"%1 % %2, %3 keys"_s.arg(QString::number(100 * segments / segmentCount), participle,
                                              QString::number(keys)));
    };
}

Result<VerifiedBackup> backupOfRequest(const Step& step)
{
    const Job& job = step.job();
    return VerifiedBackup::open(job.request.backupFolder, job.request.backupNumber,
                                keysDoneIn(step, u"verified"_s),
                                [&job] { return job.stop.stop_requested(); });
}

// The nodes have just joined, and may not all have the same ring yet.
Result<SourceSurvey> awaitWholeCluster(ClusterPort& port, const QList<QUrl>& nodes)
{
    for (Attempts attempts(port, std::chrono::seconds(60));;) {
        Result<SourceSurvey> survey = surveyCluster(port, nodes);
        if (survey && !survey->missing.isEmpty())
            survey = failure(ErrorCode::Unavailable, survey->missing.values().join(u' '));
        if (survey || !attempts.mayRepeatAfter(survey.error()))
            return survey;
    }
}

Result<void> restoreRedisDatabases(ClusterPort& port, const SourceSurvey& target, const Manifest& saved)
{
    if (saved.hasRedisDatabases == target.members.hasRedisDatabases)
        return {};
    const NodeRequest request{
        saved.hasRedisDatabases ? "PUT" : "DELETE", route::redisDatabases.data(), {}, {}};
    return askAnySource(port, target, request).transform([](const QByteArray&) {});
}

Result<RestoreReport> restoreInto(const Step& step, const QList<QUrl>& nodes)
{
    const Result<VerifiedBackup> backup = backupOfRequest(step);
    if (!backup)
        return std::unexpected(backup.error());
    JobPort port(step.job());
    const Result<SourceSurvey> target = awaitWholeCluster(port, nodes);
    if (!target)
        return std::unexpected(target.error());
    return restoreRedisDatabases(port, *target, backup->manifest()).and_then([&]() -> Result<RestoreReport> {
        const RestoreOptions options{.progress = keysDoneIn(step, u"restored"_s), .includesUsers = true};
        RestoreReport report = restoreWhole(port, *target, *backup, options).report;
        if (report.stoppedBy)
            return std::unexpected(*report.stoppedBy);
        return report;
    });
}

// Another run would meet the same refusals, so the job ends, and leaves the cluster free for the remedy.
Result<void> endWithRefusals(ManagedCluster& cluster, const RestoreReport& report)
{
    QStringList lines{
        u"The cluster is rebuilt, but it has refused some keys of the backup. Remove the cause, "
        "and run \"ringctl restore\", which also lists them."_s};
    for (const auto& [key, why] : report.firstRefused)
        lines.append(u"%1: %2"_s.arg(QString::fromLatin1(key.toPercentEncoding(":/ ")), why));
    cluster.record.unfinished.reset();
    return cluster.save().and_then(
        [&] { return Result<void>(failure(ErrorCode::Conflict, lines.join(u'\n'))); });
}

Result<void> resumeScheduleOfRequest(ManagedCluster& cluster)
{
    const std::optional<ScheduleChange>& schedule = cluster.job.request.backup;
    return schedule ? resumeSchedule(cluster, schedule->appliedTo({})) : Result<void>();
}

} // namespace

void addVerification(Job& job, const Manifest& manifest)
{
    job.add({{},
             u"Verify backup %1 of %2, as of %3: %4 keys"_s.arg(
                 QString::number(manifest.number), manifest.cluster,
                 manifest.began.toUTC().toString(u"yyyy-MM-dd HH:mm 'UTC'"_s),
                 QString::number(manifest.counts().keys)),
             [](const Step& step) { return backupOfRequest(step).transform([](const VerifiedBackup&) {}); }});
    job.addNote(
        u"Writes after that backup are lost. Revoke again the users and tokens that were revoked since."_s);
}

void addRestore(ManagedCluster& cluster)
{
    Job& job = cluster.job;
    job.add({{},
             u"Restore the keys, the strict prefixes, the indexes and the users"_s,
             [&cluster](const Step& step) {
                 return cluster.connectToNodes()
                     .and_then([&] { return restoreInto(step, cluster.memberUrls()); })
                     .and_then([&](const RestoreReport& report) {
                         if (report.isComplete())
                             return Result<void>();
                         return resumeScheduleOfRequest(cluster).and_then(
                             [&] { return endWithRefusals(cluster, report); });
                     });
             }});
    if (!job.request.backup)
        return;
    const BackupSchedule schedule = job.request.backup->appliedTo({});
    QString text = u"Schedule backups as before: %1, and keep %2"_s.arg(schedule.when).arg(schedule.keep);
    if (!schedule.handTo.isEmpty())
        text += u"; then run: "_s + schedule.handTo;
    job.add({{}, text, [&cluster](const Step&) { return resumeScheduleOfRequest(cluster); }});
}

} // namespace ringmaster
