// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/jobs/backup_jobs.h"

#include <QRegularExpression>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::hours backupTimeout{24};
constexpr int mostKeptBackups = 1'000'000;

// Asks the servers again, because the job may have installed some of them. Empty if none can have a timer.
Result<QString> serverForTimer(const ManagedCluster& cluster, const NodeRecord& retiring)
{
    if (cluster.record.nodesOn(retiring.server).size() > 1)
        return retiring.server;
    for (const QString& server : cluster.record.servers()) {
        if (server == retiring.server || !cluster.found.value(server).status.answers)
            continue;
        const ServerFindings now = cluster.agent(server).look(cluster.record.revision);
        if (!now.status.answers)
            return failure(ErrorCode::Unavailable, now.status.problem);
        if (now.lingers && now.clusterId == cluster.record.id)
            return server;
    }
    return QString();
}

Result<void> moveSchedule(ManagedCluster& cluster, const QString& server)
{
    if (server.isEmpty()) {
        cluster.job.addNote(u"Backups have ended: no other server has systemd with lingering."_s);
        cluster.record.backup.reset();
        return cluster.save();
    }
    // The timer comes first: a job that is continued moves the schedule only while the record has the old
    // one.
    cluster.record.backup->server = server;
    return applySchedule(cluster, server).and_then([&] { return cluster.save(); });
}

Result<QString> backupServerOf(const ManagedCluster& cluster, const QString& named)
{
    for (const QString& server : cluster.record.servers()) {
        const bool isMeant = named.isEmpty() ? cluster.holdsCluster(server)
                                             : server == named || cluster.record.sshNameOf(server) == named;
        if (!isMeant)
            continue;
        if (const ProcessStatus first = cluster.processOf(cluster.record.nodesOn(server).first());
            first.state == ProcessStatus::State::Unknown || first.state == ProcessStatus::State::Missing)
            return failure(ErrorCode::Unavailable, first.problem);
        return server;
    }
    return failure(ErrorCode::Absent,
                   u"Backups run on a server of the cluster that answers: one of %1."_s.arg(
                       cluster.record.servers().join(u", "_s)));
}

void noteWhereBackupsAre(ManagedCluster& cluster, const QString& server)
{
    cluster.job.addNote(
        u"The backups are in %1/backups on %2. Copy them elsewhere too: they are lost with that "
        "server."_s.arg(cluster.agent(server).folder, server));
}

} // namespace

Result<QString> calendarOf(const QString& when)
{
    static const QRegularExpression interval(u"\\Aevery (\\d{1,2}) ?([mh])\\z"_s);
    if (when == u"hourly")
        return when;
    if (const QTime time = QTime::fromString(when, u"h:mm"_s); time.isValid())
        return u"*-*-* "_s + time.toString(u"HH:mm"_s);
    const QRegularExpressionMatch match = interval.match(when);
    const int count = match.captured(1).toInt();
    const bool isMinutes = match.captured(2) == u"m";
    const int whole = isMinutes ? 60 : 24;
    if (count > 0 && count < whole && whole % count == 0)
        return (isMinutes ? u"*-*-* *:0/%1"_s : u"*-*-* 0/%1:00"_s).arg(count);
    return failure(
        ErrorCode::Malformed,
        u"\"%1\" is no time for backups. Use one such as 03:00, hourly, \"every 15m\" or \"every 6h\"; "
        "the interval must divide an hour or a day."_s.arg(when));
}

Result<void> planSchedule(ManagedCluster& cluster)
{
    Job& job = cluster.job;
    std::optional<BackupSchedule> wanted = job.request.backup;
    if (wanted) {
        if (wanted->keep < 1 || wanted->keep > mostKeptBackups)
            return failure(ErrorCode::Malformed, u"Keep 1 to %1 backups."_s.arg(mostKeptBackups));
        const QString present = cluster.record.backup.value_or(BackupSchedule()).server;
        const Result<QString> server = calendarOf(wanted->when).and_then([&](const QString&) {
            return backupServerOf(cluster, wanted->server.isEmpty() ? present : wanted->server);
        });
        if (!server)
            return tl::make_unexpected(server.error());
        wanted->server = *server;
        const ServerFindings found = cluster.found.value(*server);
        if (!found.lingers)
            return failure(ErrorCode::Unavailable,
                           u"Backups on a schedule need systemd with lingering. %1"_s.arg(
                               found.hasSystemd
                                   ? found.rebootRemedy()
                                   : u"%1 does not run systemd; choose another server."_s.arg(*server)));
        noteWhereBackupsAre(cluster, *server);
    }
    cluster.record.backup = wanted;
    QList<Job::Task> timers;
    for (const QString& server : cluster.record.servers()) {
        const bool isChosen = wanted && wanted->server == server;
        if (!cluster.holdsCluster(server) || (!isChosen && !cluster.found.value(server).hasTimer))
            continue;
        timers.append({server,
                       isChosen ? u"Back up and verify: %1, and keep %2"_s.arg(wanted->when).arg(wanted->keep)
                                : u"End its schedule; its backups stay"_s,
                       [&cluster, server](const Step&) { return applySchedule(cluster, server); }});
    }
    job.addTogether(timers);
    if (!job.hasSteps())
        job.add({{}, u"Note in the record that there is no schedule"_s, [&cluster](const Step&) {
                     return cluster.save();
                 }});
    return {};
}

Result<void> planBackup(ManagedCluster& cluster)
{
    return backupServerOf(cluster, cluster.record.backup.value_or(BackupSchedule()).server)
        .map([&](const QString& server) {
            cluster.job.add({server, u"Back up the whole cluster, and verify the backup"_s,
                             [&cluster, server](const Step&) {
                                 return cluster.agent(server).call({u"back_up"_s},
                                                                   {.timeout = backupTimeout});
                             }});
            noteWhereBackupsAre(cluster, server);
        });
}

void addMoveOfSchedule(ManagedCluster& cluster, const NodeRecord& retiring)
{
    if (!cluster.record.backup || cluster.record.backup->server != retiring.server)
        return;
    cluster.job.addNote(u"The backups on %1 stay there."_s.arg(retiring.server));
    cluster.job.add(
        {{}, u"Keep the schedule of backups on a server of the cluster"_s, [&cluster, retiring](const Step&) {
             return !cluster.record.backup
                        ? Result<void>()
                        : serverForTimer(cluster, retiring).and_then([&](const QString& server) {
                              return moveSchedule(cluster, server);
                          });
         }});
}

Result<void> applySchedule(const ManagedCluster& cluster, const QString& server)
{
    const std::optional<BackupSchedule>& schedule = cluster.record.backup;
    const Result<QString> calendar =
        schedule && schedule->server == server ? calendarOf(schedule->when) : QString();
    return calendar.and_then([&](const QString& text) {
        return cluster.agent(server).call({u"set_timer"_s, text});
    });
}

} // namespace ringmaster
