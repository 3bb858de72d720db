// SPDX-License-Identifier: GPL-3.0-or-later
// The backups that the servers make, as their nodes report them.
#include "nodecore/protocol/health/evidence.h"

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// What all servers together know.
struct BackupState {
    qint64 intervalSeconds = 0;
    QDateTime timerSet;
    QDateTime lastGood;
    QStringList lostTimers; // nodes
    QStringList failedBackups;
    QStringList failedCopies;
    QStringList missingBackups;
};

BackupState backupStateOf(const Evidence& evidence)
{
    BackupState state;
    const QStringList nodes =
        evidence.reporting([](const NodeReport& report) { return report.server.has_value(); });
    for (const QString& node : nodes) {
        const ServerReport server = evidence.reportOf(node)->server.value_or(ServerReport());
        state.intervalSeconds = std::max(state.intervalSeconds, server.backupIntervalSeconds);
        state.timerSet = std::max(state.timerSet, server.timerSet);
        state.lastGood = std::max(state.lastGood, server.lastGoodBackup);
        if (server.hasLostTimer)
            state.lostTimers.append(node);
        if (server.copy.hasFailed)
            state.failedCopies.append(node);
    }
    // A server without a timer has only stood in, so a later backup of another server ends its failure.
    state.failedBackups = evidence.reporting([&state](const NodeReport& report) {
        return report.server && report.server->backup.hasFailed &&
               (report.server->timerSet.isValid() || report.server->backup.ended >= state.lastGood);
    });
    // Likewise, what a stand-in has made may be deleted once there is a later backup.
    state.missingBackups = evidence.reporting([&state](const NodeReport& report) {
        return report.server && report.server->missingBackup.isValid() && state.intervalSeconds > 0 &&
               (report.server->timerSet.isValid() || report.server->missingBackup > state.lastGood);
    });
    return state;
}

QString ageOfLastGood(const BackupState& state, const QDateTime& now)
{
    return state.lastGood.isValid()
               ? u"The last good backup is %1 old"_s.arg(spanText(state.lastGood.secsTo(now)))
               : u"There is no good backup yet"_s;
}

std::optional<Finding> ageFinding(const BackupState& state, const Evidence& evidence)
{
    const QDateTime& now = evidence.snapshot.now;
    if (state.intervalSeconds == 0)
        return Finding{.code = FindingCode::NoBackups,
                       .severity = FindingSeverity::Notice,
                       .title = u"No backups are scheduled"_s,
                       .effect =
                           u"Replicas do not help against a wrong delete, or the loss of all servers."_s,
                       .remedy = {.action = RemedyAction::Schedule}};
    // A backup takes time, and a day may have 25 hours.
    const qint64 allowed =
        state.intervalSeconds + std::clamp<qint64>(state.intervalSeconds / 2, 60, 2 * 3600);
    const QDateTime from = state.lastGood.isValid() ? state.lastGood : state.timerSet;
    const bool isOverdue = from.isValid() && from.secsTo(now) > allowed;
    if (state.lastGood.isValid() && !isOverdue)
        return std::nullopt;
    return Finding{.code = FindingCode::BackupOld,
                   .severity = isOverdue ? FindingSeverity::Warning : FindingSeverity::Notice,
                   .since = isOverdue ? from.addSecs(allowed) : QDateTime(),
                   .title = ageOfLastGood(state, now),
                   .effect = isOverdue ? u"A backup that was due has not been made."_s
                                       : u"The first one is made at the scheduled time."_s,
                   .remedy = {.action = RemedyAction::BackUp}};
}

// A backup that was overdue is not made by the silence of its server.
std::optional<Finding> stillOverdue(const Evidence& evidence)
{
    const QList<Finding>& earlier = evidence.snapshot.earlier;
    const bool wasOverdue = std::ranges::any_of(earlier, [](const Finding& finding) {
        return finding.code == FindingCode::BackupOld && finding.severity != FindingSeverity::Notice;
    });
    if (!wasOverdue)
        return std::nullopt;
    return Finding{.code = FindingCode::BackupOld,
                   .title = u"No new backup is known"_s,
                   .effect = u"A backup was overdue when its server sent its last report."_s,
                   .remedy = {.action = RemedyAction::BackUp}};
}

// A job that was given up, or ended by another, may have left them in the schedule.
QStringList departedBackupServers(const Evidence& evidence, const ServerReport& known)
{
    const bool areAllPlaced = std::ranges::all_of(
        evidence.members, [&evidence](const QString& member) { return evidence.servers.contains(member); });
    if (evidence.isJobRunning || !areAllPlaced)
        return {};
    const QStringList places = evidence.placesOf(evidence.members);
    QStringList servers = known.backupServers;
    servers.removeIf([&places](const QString& server) { return places.contains(server); });
    return servers;
}

} // namespace

QStringList unheardBackupServers(const Evidence& evidence)
{
    if (evidence.view == nullptr || !evidence.view->server)
        return {};
    const QStringList& servers = evidence.view->server->backupServers;
    const QStringList heard = evidence.placesOf(
        evidence.reporting([](const NodeReport& report) { return report.server.has_value(); }));
    const auto isHeard = [&heard](const QString& server) { return heard.contains(server); };
    return std::ranges::any_of(servers, isHeard) ? QStringList() : servers;
}

QList<Finding> backupFindings(const Evidence& evidence)
{
    if (evidence.view == nullptr || !evidence.view->server)
        return {};
    const BackupState state = backupStateOf(evidence);
    const QString age = ageOfLastGood(state, evidence.snapshot.now) + u'.';
    const auto serverOf = [&evidence](const QStringList& nodes) {
        return evidence.reportOf(nodes.first())->server.value_or(ServerReport());
    };
    QList<Finding> findings;
    if (const QStringList servers = evidence.placesOf(state.lostTimers); !servers.isEmpty())
        findings.append({.code = FindingCode::TimerLost,
                         .subjects = servers,
                         .title = about(servers, u"%1 has lost its timer for backups"_s,
                                        u"%1 have lost their timers for backups"_s),
                         .effect = u"No backup is made there. "_s + age,
                         .remedy = {.action = RemedyAction::Start}});
    if (const QStringList servers = departedBackupServers(evidence, *evidence.view->server);
        !servers.isEmpty())
        findings.append(
            {.code = FindingCode::TimerLost,
             .subjects = servers,
             .title = about(servers, u"%1 has left the cluster, and no server makes its backups"_s,
                            u"%1 have left the cluster, and no server makes their backups"_s),
             .effect = age,
             .remedy = {.action = RemedyAction::Start}});
    if (const QStringList servers = evidence.placesOf(state.missingBackups); !servers.isEmpty())
        findings.append({.code = FindingCode::BackupMissing,
                         .subjects = servers,
                         .title = about(servers, u"The last backup on %1 is gone, or lacks files"_s,
                                        u"The last backups on %1 are gone, or lack files"_s),
                         .effect = state.lastGood.isValid() ? age : u"No good backup is known."_s,
                         .remedy = {.action = RemedyAction::BackUp}});
    if (const QStringList servers = evidence.placesOf(state.failedBackups); !servers.isEmpty())
        findings.append({.code = FindingCode::BackupFailed,
                         .subjects = servers,
                         .since = serverOf(state.failedBackups).backup.ended,
                         .title = about(servers, u"The last backup on %1 has failed"_s,
                                        u"The last backups on %1 have failed"_s),
                         .effect = (age + u' ' + serverOf(state.failedBackups).backup.reason).trimmed(),
                         .remedy = {.action = RemedyAction::BackUp}});
    // Only its server knows of a backup, so the age is unknown while that server is away.
    const bool areAllHeard = evidence.placesOf(evidence.reporting([](const NodeReport&) { return true; })) ==
                             evidence.placesOf(evidence.members);
    std::optional<Finding> old = ageFinding(state, evidence);
    if (old && !areAllHeard && !state.timerSet.isValid() && state.intervalSeconds > 0)
        old = stillOverdue(evidence);
    if (old && findings.isEmpty())
        findings.append(*old);
    if (const QStringList servers = evidence.placesOf(state.failedCopies); !servers.isEmpty())
        findings.append({.code = FindingCode::BackupCopyFailed,
                         .subjects = servers,
                         .since = serverOf(state.failedCopies).copy.ended,
                         .title = about(servers, u"%1 could not copy the last backup"_s,
                                        u"%1 could not copy the last backup"_s),
                         .effect = serverOf(state.failedCopies).copy.reason,
                         .remedy = {.action = RemedyAction::BackUp}});
    return findings;
}

} // namespace ringmaster
