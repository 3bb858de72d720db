// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/jobs/backup_jobs.h"

#include "nodecore/admin/servers/backup_duty.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::hours backupTimeout{24};

// Returns why the server cannot make a backup now; empty if it can.
QString obstacleToBackup(const ManagedCluster& cluster, const QString& server)
{
    QString obstacle = u"%1 has no member of the cluster."_s.arg(server);
    for (const NodeRecord& node : cluster.record.nodesOn(server)) {
        if (node.phase != NodeRecord::Phase::Member)
            continue;
        const ProcessStatus process = cluster.processOf(node);
        if (process.isSeen())
            return {};
        obstacle = process.problem;
    }
    return obstacle;
}

QString obstacleToTimer(const ManagedCluster& cluster, const QString& server)
{
    const ServerFindings found = cluster.found.value(server);
    if (QString obstacle = obstacleToBackup(cluster, server); !obstacle.isEmpty() || found.lingers)
        return obstacle;
    return u"Backups on a schedule need systemd with lingering. %1"_s.arg(
        found.hasSystemd ? found.rebootRemedy()
                         : u"%1 does not run systemd; choose another server."_s.arg(server));
}

using BackupObstacle = QString (*)(const ManagedCluster&, const QString&);

// Prefers a server with a sound disk. Fails with the obstacle of the first server that answers.
Result<QString> firstServerWithout(BackupObstacle obstacle, const ManagedCluster& cluster)
{
    QStringList servers = cluster.record.servers();
    std::ranges::stable_partition(servers, [&](const QString& server) {
        return cluster.holdsCluster(server) && cluster.found.value(server).problemOfDisk().isEmpty();
    });
    for (const QString& server : std::as_const(servers)) {
        if (obstacle(cluster, server).isEmpty())
            return server;
    }
    return failure(ErrorCode::Unavailable, obstacle(cluster, servers.first()));
}

// Returns the servers as the record names them. One that has the duty already may be away.
Result<QStringList> serversForSchedule(const ManagedCluster& cluster, const QStringList& named)
{
    const QStringList all = cluster.record.servers();
    QStringList present = cluster.record.backup.value_or(BackupSchedule()).servers;
    present.removeIf([&all](const QString& server) { return !all.contains(server); });
    if (named.isEmpty() && !present.isEmpty())
        return present;
    if (named.isEmpty())
        return firstServerWithout(obstacleToTimer, cluster).transform([](const QString& server) {
            return QStringList{server};
        });
    QStringList servers;
    QStringList problems;
    for (const QString& name : named) {
        const auto server = std::ranges::find_if(
            all, [&](const QString& each) { return each == name || cluster.record.sshNameOf(each) == name; });
        if (server == all.end())
            return failure(ErrorCode::Absent, u"Backups run on servers of the cluster: %1. \"%2\" is none of "
                                              "them."_s.arg(all.join(u", "_s), name));
        servers.append(*server);
        if (!present.contains(*server))
            problems.append(obstacleToTimer(cluster, *server));
    }
    servers.removeDuplicates();
    return allOf(problems).transform([&] { return servers; });
}

void noteWhereBackupsAre(ManagedCluster& cluster, const QStringList& servers, const QString& handTo)
{
    for (const QString& server : servers)
        cluster.job.addNote(
            u"The backups are in %1/backups on %2."_s.arg(cluster.agent(server).folder, server));
    if (handTo.isEmpty())
        cluster.job.addNote(
            u"They are lost with the servers. \"ringctl cluster fetch-backups\" copies them to this "
            "machine, and \"ringctl cluster schedule --hand-to\" elsewhere."_s);
    else if (!handTo.contains("BACKUP_NAME"_L1))
        cluster.job.addNote(
            u"WARNING: the command does not use $BACKUP_NAME. If it mirrors the folder to one "
            "fixed place, another server's backups will replace those that are there."_s);
}

Job::Task timerTask(ManagedCluster& cluster, const QString& server, const QString& text)
{
    return {server, text, [&cluster, server](const Step&) {
                return cluster.agent(server).call(BackupDuty(cluster.record, server).timerCall());
            }};
}

// Asks the servers again, because the job may have installed some of them. Returns at most `count`.
Result<QStringList> serversWithTimers(const ManagedCluster& cluster, const QStringList& candidates,
                                      qsizetype count)
{
    QStringList chosen;
    for (const QString& server : candidates) {
        if (chosen.size() == count || !obstacleToBackup(cluster, server).isEmpty())
            continue;
        const ServerFindings now = cluster.agent(server).look(cluster.record.revision);
        if (!now.status.answers)
            return failure(ErrorCode::Unavailable, now.status.problem);
        if (now.lingers && now.clusterId == cluster.record.id)
            chosen.append(server);
    }
    return chosen;
}

// Saves the schedule with these further servers, which would otherwise have no backup until their timers
// fire.
Result<void> extendSchedule(ManagedCluster& cluster, BackupSchedule schedule, const QStringList& further)
{
    schedule.servers += further;
    cluster.job.addNote(schedule.servers.isEmpty()
                            ? u"Backups have ended: no server has systemd with lingering."_s
                            : u"Backups now run on %1."_s.arg(schedule.servers.join(u", "_s)));
    cluster.record.backup = schedule.servers.isEmpty() ? std::nullopt : std::optional(schedule);
    return cluster.save().transform([&] {
        for (const QString& server : further) {
            if (const Result<void> begun = cluster.agent(server).call({u"begin_backup"_s}); !begun)
                cluster.job.addNote(u"The first backup has not begun. %1"_s.arg(begun.error().message));
        }
    });
}

// The servers of the schedule on which no member stays.
QStringList vacatedServers(const ClusterRecord& record, const QString& retiring)
{
    QStringList servers = record.backup.value_or(BackupSchedule()).servers;
    servers.removeIf([&](const QString& server) {
        return std::ranges::any_of(record.nodesOn(server), [&retiring](const NodeRecord& node) {
            return node.name != retiring && (node.phase == NodeRecord::Phase::Member || node.isRefilled);
        });
    });
    return servers;
}

Result<void> moveSchedule(ManagedCluster& cluster, const QString& retiring)
{
    const QStringList vacated = vacatedServers(cluster.record, retiring);
    if (vacated.isEmpty())
        return {};
    BackupSchedule schedule = cluster.record.backup.value_or(BackupSchedule());
    QStringList candidates = cluster.record.servers();
    for (const NodeRecord& node : cluster.record.activeNodes()) {
        if (!retiring.isEmpty() && node.replaces == retiring)
            candidates.prepend(node.server);
    }
    candidates.removeDuplicates();
    candidates.removeIf([&](const QString& server) { return schedule.servers.contains(server); });
    schedule.servers.removeIf([&vacated](const QString& server) { return vacated.contains(server); });
    return serversWithTimers(cluster, candidates, vacated.size())
        .and_then(
            [&](const QStringList& successors) { return extendSchedule(cluster, schedule, successors); });
}

} // namespace

Result<void> planSchedule(ManagedCluster& cluster)
{
    Job& job = cluster.job;
    const BackupSchedule before = cluster.record.backup.value_or(BackupSchedule());
    BackupSchedule wanted;
    if (const std::optional<ScheduleChange>& change = job.request.backup) {
        wanted = change->appliedTo(before);
        const Result<QStringList> servers =
            checkSchedule(wanted).and_then([&] { return serversForSchedule(cluster, change->servers); });
        if (!servers)
            return std::unexpected(servers.error());
        wanted.servers = *servers;
        noteWhereBackupsAre(cluster, wanted.servers, wanted.handTo);
    }
    cluster.record.backup = job.request.backup ? std::optional(wanted) : std::nullopt;
    QString duty = u"Back up and verify: %1, and keep %2"_s.arg(wanted.when).arg(wanted.keep);
    if (!wanted.handTo.isEmpty())
        duty += u"; then run: "_s + wanted.handTo;
    QList<Job::Task> timers;
    for (const QString& server : cluster.record.servers()) {
        const bool isChosen = wanted.servers.contains(server);
        if (!isChosen && !before.servers.contains(server))
            continue;
        if (cluster.holdsCluster(server) && cluster.found.value(server).problemOfDisk().isEmpty())
            timers.append(
                timerTask(cluster, server, isChosen ? duty : u"End its schedule; its backups stay"_s));
        else
            job.addNote(u"%1 cannot be changed now. It follows with the next job, such as \"ringctl cluster "
                        "start\"."_s.arg(server));
    }
    job.addTogether(timers);
    if (!job.hasSteps())
        job.add({{}, u"Note it in the record"_s, [&cluster](const Step&) { return cluster.save(); }});
    return {};
}

Result<void> planBackup(ManagedCluster& cluster)
{
    Job& job = cluster.job;
    BackupSchedule schedule = cluster.record.backup.value_or(BackupSchedule());
    schedule.servers.removeIf([&](const QString& server) {
        const QString obstacle = obstacleToBackup(cluster, server);
        if (!obstacle.isEmpty())
            job.addNote(u"%1 makes no backup now. %2"_s.arg(server, obstacle));
        return !obstacle.isEmpty();
    });
    if (schedule.servers.isEmpty()) {
        const Result<QString> substitute = firstServerWithout(obstacleToBackup, cluster);
        if (!substitute)
            return std::unexpected(substitute.error());
        schedule = {.servers = {*substitute}}; // it need not have what the user's command needs
    }
    job.add({{}, u"Bring the record on the servers up to date"_s, [&cluster](const Step&) {
                 return cluster.save();
             }});
    const QString text = schedule.handTo.isEmpty()
                             ? u"Back up the whole cluster, and verify the backup"_s
                             : u"Back up the whole cluster, verify the backup, and hand it over"_s;
    QList<Job::Task> backups;
    for (const QString& server : std::as_const(schedule.servers)) {
        backups.append({server, text, [&cluster, server](const Step&) {
                            return cluster.agent(server).call({u"back_up"_s}, {.timeout = backupTimeout});
                        }});
    }
    job.addTogether(backups);
    noteWhereBackupsAre(cluster, schedule.servers, schedule.handTo);
    return {};
}

void addMoveOfSchedule(ManagedCluster& cluster, const QString& retiring)
{
    QStringList leaving = vacatedServers(cluster.record, retiring);
    // The job may retire the server's other nodes first.
    if (const NodeRecord* node = cluster.record.node(retiring);
        node != nullptr && BackupDuty(cluster.record, node->server).needsTimer())
        leaving.append(node->server);
    leaving.removeDuplicates();
    if (leaving.isEmpty())
        return;
    cluster.job.addNote(u"The backups on %1 stay there."_s.arg(leaving.join(u", "_s)));
    cluster.job.add({{},
                     u"Keep the schedule of backups on servers of the cluster"_s,
                     [&cluster, retiring](const Step&) { return moveSchedule(cluster, retiring); }});
}

Result<void> resumeSchedule(ManagedCluster& cluster, BackupSchedule schedule)
{
    const qsizetype count = std::exchange(schedule.servers, {}).size();
    return serversWithTimers(cluster, cluster.record.servers(), count)
        .and_then([&](const QStringList& servers) { return extendSchedule(cluster, schedule, servers); });
}

bool lacksTimer(const ManagedCluster& cluster, const QString& server)
{
    return BackupDuty(cluster.record, server).needsTimer() && !cluster.found.value(server).hasTimer;
}

Result<void> applySchedule(const ManagedCluster& cluster, const QString& server)
{
    Result<void> set = cluster.agent(server).call(BackupDuty(cluster.record, server).timerCall());
    if (set || set.error().code != ErrorCode::Conflict)
        return set;
    cluster.job.addNote(set.error().message); // the nodes must start all the same
    return {};
}

} // namespace ringmaster
