// SPDX-License-Identifier: GPL-3.0-or-later
// Servers that are not what the cluster takes them for, and servers that are away on purpose.
#include "nodecore/protocol/health/evidence.h"

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

QList<Finding> serverFindings(const Evidence& evidence)
{
    const ManagerFacts manager = evidence.snapshot.manager.value_or(ManagerFacts());
    // The key of a jump host is one problem for all servers behind it.
    QMap<QString, QStringList> nodesByProblem;
    for (const ManagedNode& node : manager.nodes) {
        if (node.hasNewHostKey)
            nodesByProblem[node.problem].append(node.name);
    }
    QList<Finding> findings;
    for (const auto& [problem, nodes] : nodesByProblem.asKeyValueRange()) {
        const QStringList servers = evidence.placesOf(nodes);
        const QString title = u"A changed host key keeps ssh from %1"_s;
        findings.append({.code = FindingCode::HostKeyChanged,
                         .subjects = servers,
                         .title = about(servers, title, title),
                         .remedy = {.advice = problem}});
    }
    if (evidence.isJobRunning) // it may be about to stop them
        return findings;
    for (const auto& [server, nodes] : manager.leftovers.asKeyValueRange()) {
        QStringList places;
        for (const QString& node : nodes)
            places.append(placeOfLeftover(server, node));
        findings.append(
            {.code = FindingCode::ServerReturned,
             .subjects = {server},
             .title = server +
                      about(nodes, u" still runs its former node %1"_s, u" still runs its former nodes %1"_s),
             .effect = u"Clients that dial its address fail or get old values, and it may send alerts."_s,
             .remedy = {.action = RemedyAction::Retire,
                        .targets = places,
                        .advice = u"This stops only what is left on %1, and keeps its data."_s.arg(server)}});
    }
    return findings;
}

bool isOfMaintenance(const Finding& finding, qint64 age, const Evidence& evidence)
{
    // The job gives up on a server that stays away, but waits for a command as long as it runs.
    constexpr qint64 longestTurnSeconds = 1800;
    const auto explains = [&finding](const NodeReport& report) {
        const QString server = report.server ? report.server->maintainedServer : QString();
        // The timer repeats its backup when the server is back, and the job waits for that.
        return !server.isEmpty() &&
               (finding.subjects == QStringList{server} || finding.code == FindingCode::BackupOld ||
                finding.code == FindingCode::BackupFailed);
    };
    return finding.severity == FindingSeverity::Warning && age < longestTurnSeconds &&
           std::ranges::any_of(evidence.snapshot.reports, explains);
}

} // namespace ringmaster
