// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/jobs/rebuild_job.h"

#include "nodecore/admin/backup/manifest.h"
#include "nodecore/admin/backup/pool_port.h"
#include "nodecore/admin/backup/whole_restore.h"
#include "nodecore/admin/launch/local/cluster_file.h"
#include "nodecore/admin/launch/local/cluster_folder.h"
#include "nodecore/admin/launch/local/folder_access.h"
#include "nodecore/admin/servers/cluster_login.h"
#include "nodecore/admin/servers/jobs/backup_jobs.h"
#include "nodecore/admin/servers/jobs/growth_jobs.h"
#include "nodecore/admin/servers/jobs/managed_cluster.h"
#include "nodecore/admin/servers/lost_cluster.h"
#include "nodecore/io/files/durable_file.h"
#include "nodecore/io/tls/pki_folder.h"
#include "nodecore/protocol/route.h"

#include <QDir>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// The steps that bring the backup of a request into a new cluster. Each can be repeated.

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

// Reads the whole backup, so that a damaged one is found before a server is changed.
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

// Restores the prefixes, the keys and the users, and then the schedule: no empty cluster is ever backed up.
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

bool succeedsAnother(const JobRequest& request)
{
    return request.kind == JobKind::Create && (request.rebuilds || !request.authority.isEmpty());
}

std::optional<ClusterRecord> storedRecordIn(const QString& folder)
{
    const Result<ClusterRecord> record = ClusterRecord::read(folder);
    return record ? std::optional(*record) : std::nullopt;
}

// Beside the record's folder, which a creation removes if its checks fail.
QString asideFolderOf(const QString& folder, const ClusterRecord& lost)
{
    return u"%1.lost-%2"_s.arg(folder, lost.id.left(8));
}

// Each file is durable in its new place before the record goes, so this can be repeated.
Result<void> setRecordAside(const QString& folder, const ClusterRecord& lost)
{
    const QString aside = asideFolderOf(folder, lost);
    const QDir pki(pkiFolderIn(folder));
    Result<void> copied = makeFolder(aside).and_then([&] { return keepRecordWithBackups(lost, aside); });
    for (const QString& file : pki.entryList(QDir::Files)) {
        copied =
            copied.and_then([&] { return readPemFile(pki.filePath(file)); })
                .and_then([&](const QByteArray& text) { return writeSecret(aside + u'/' + file, text); });
    }
    return copied.transform([&] { QFile::remove(ClusterFile::pathIn(folder)); });
}

// Makes the authority in `source` that of the new record, and returns its key.
Result<QByteArray> takeAuthorityIn(ManagedCluster& cluster, const QString& source)
{
    cluster.record.authority = QString::fromUtf8(readPemFile(source + u"/ca.crt"_s).value_or(QByteArray()));
    if (const std::optional<QByteArray> key = cluster.authority().keyIn(source))
        return *key;
    cluster.record.authority.clear();
    return failure(ErrorCode::Foreign, u"%1 does not hold a valid authority: ca.crt and its ca.key. Name a "
                                       "folder of \"ringctl cluster save-authority\"."_s.arg(source));
}

// Returns the key of the authority that the request names, or else of the one that this machine has kept for
// the lost cluster. It is empty if there is none.
Result<QByteArray> inheritAuthority(ManagedCluster& cluster, const std::optional<ClusterRecord>& lost)
{
    if (const QString& named = cluster.job.request.authority; !named.isEmpty())
        return takeAuthorityIn(cluster, named);
    if (!lost)
        return QByteArray();
    const QString usualFolder = QDir(serversFolder()).filePath(lost->name);
    for (const QString& source : {pkiFolderIn(cluster.folder), asideFolderOf(cluster.folder, *lost),
                                  asideFolderOf(usualFolder, *lost)}) {
        if (ClusterRecord copy = *lost; ClusterAuthority({}, copy).keyIn(source))
            return takeAuthorityIn(cluster, source);
    }
    return QByteArray();
}

// Somebody else may have the lost servers' disks now.
void revokeLostNodes(ManagedCluster& cluster, const ClusterRecord& lost)
{
    ClusterAuthority authority = cluster.authority();
    authority.addRevocationsOf(lost.authority);
    for (const NodeRecord& node : lost.nodes)
        authority.revoke(node.certificate);
}

void noteWhatIsNotInherited(Job& job, const LostCluster& lost)
{
    if (!lost.record)
        job.addNote(u"The backup has no record of its cluster, so the nodes' options and the schedule of "
                    "backups are not restored."_s);
    const int replicas = job.request.settings.value(u"replicas"_s).toInt();
    if (replicas > 0 && replicas < lost.manifest.replication.replicas)
        job.addNote(
            u"N is %1, and was %2. Raise it with \"ringctl cluster set\" when there are enough nodes."_s
                .arg(replicas)
                .arg(lost.manifest.replication.replicas));
}

// Adds the steps that come before the first record is written.
Result<void> planInheritance(ManagedCluster& cluster, const std::optional<ClusterRecord>& stored)
{
    Job& job = cluster.job;
    std::optional<ClusterRecord> lost = stored;
    if (job.request.rebuilds) {
        const Result<LostCluster> left = LostCluster::read(job.request, stored);
        if (!left)
            return std::unexpected(left.error());
        noteWhatIsNotInherited(job, *left);
        addVerification(job, left->manifest);
        lost = left->record;
    }
    const Result<QByteArray> key = inheritAuthority(cluster, lost);
    if (!key)
        return std::unexpected(key.error());
    if (stored)
        job.add({{},
                 u"Set the lost cluster's record and keys aside, in %1"_s.arg(
                     asideFolderOf(cluster.folder, *stored)),
                 [&cluster, old = *stored](const Step&) { return setRecordAside(cluster.folder, old); }});
    if (key->isEmpty()) {
        job.addNote(
            u"WARNING: without the saved authority, the cluster gets a new one. All clients then need "
            "the new ca.crt, and users need new certificates."_s);
        return {};
    }
    if (lost) {
        revokeLostNodes(cluster, *lost);
        job.addNote(
            u"The keys of the lost nodes are revoked. If their servers return, destroy the old cluster there: it would serve beside the new one."_s);
    }
    job.add({{},
             u"Take the saved authority, which the clients trust"_s,
             [&cluster, kept = *key](const Step&) { return cluster.authority().keepKey(kept); }});
    return {};
}

} // namespace

Result<void> completeRebuildRequest(ManagedCluster& cluster)
{
    JobRequest& request = cluster.job.request;
    if (request.kind != JobKind::Create || !request.rebuilds)
        return {};
    const std::optional<ClusterRecord> stored = storedRecordIn(cluster.folder);
    const JobRequest begun = stored ? stored->unfinished.value_or(JobRequest()) : JobRequest();
    if (begun.rebuilds && begun.servers == request.servers && begun.backupFolder == request.backupFolder &&
        begun.backupNumber == request.backupNumber) {
        request = begun;
        return {};
    }
    return LostCluster::read(request, stored).and_then([&](const LostCluster& lost) {
        request = lost.completed(request);
        return checkSchedule(request.backup.value_or(ScheduleChange()).appliedTo({}));
    });
}

Result<void> forgetLostCluster(ManagedCluster& cluster)
{
    const JobRequest& request = cluster.job.request;
    if (!succeedsAnother(request) || cluster.record.unfinished == request)
        return {};
    QStringList holders = cluster.record.servers();
    holders.removeIf([&](const QString& server) { return !cluster.holdsCluster(server); });
    if (holders.isEmpty()) {
        cluster.record = {};
        cluster.found.clear();
    }
    if (holders.isEmpty() || !request.rebuilds)
        return {};
    return failure(
        ErrorCode::Conflict,
        u"%1 is not lost: it is still on %2. Nothing was changed. \"ringctl restore\" writes a backup "
        "into it. To build a second cluster from the backup, give that one another name and "
        "folder."_s.arg(cluster.record.name, holders.join(u", "_s)));
}

Result<void> planSuccession(ManagedCluster& cluster)
{
    const JobRequest& request = cluster.job.request;
    const bool isNew = succeedsAnother(request) && cluster.record.id.isEmpty();
    const std::optional<ClusterRecord> stored = isNew ? storedRecordIn(cluster.folder) : std::nullopt;
    return (isNew ? planInheritance(cluster, stored) : Result<void>())
        .and_then([&] { return planCreation(cluster); })
        .transform([&] {
            if (stored && request.sshConfig.isEmpty())
                cluster.record.sshConfig = stored->sshConfig;
            if (request.rebuilds)
                addRestore(cluster);
        });
}

} // namespace ringmaster
