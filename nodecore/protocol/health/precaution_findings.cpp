// SPDX-License-Identifier: GPL-3.0-or-later
// What a cluster lacks for the next mishap, while nothing is wrong yet. All of these are notices.
#include "nodecore/protocol/health/evidence.h"

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

std::optional<Finding> upgradeFinding(const Evidence& evidence, bool isOnServers)
{
    if (evidence.isJobRunning)
        return std::nullopt;
    const QStringList others =
        evidence.reporting([&](const NodeReport& report) { return report.build != evidence.view->build; });
    const bool isUpgrading = !evidence.reporting(&NodeReport::isUpgrading).isEmpty();
    if (!others.isEmpty() && (isUpgrading || isOnServers))
        return Finding{.code = FindingCode::UpgradeUnfinished,
                       .title = u"An upgrade is unfinished: the nodes run different programs"_s,
                       .remedy = {.advice = u"Upgrade the other nodes, or go back."_s}};
    if (!isUpgrading)
        return std::nullopt;
    return Finding{.code = FindingCode::UpgradeUnfinished,
                   .title = u"An upgrade is not finalized"_s,
                   .effect = u"The nodes keep to the peer protocol of the earlier release."_s,
                   .remedy = {.action = RemedyAction::Finalize,
                              .advice = u"Finalize it when you no longer need the way back."_s}};
}

} // namespace

QList<Finding> precautionFindings(const Evidence& evidence)
{
    if (evidence.view == nullptr)
        return {};
    const std::optional<ServerReport>& server = evidence.view->server;
    const std::optional<ManagerFacts>& manager = evidence.snapshot.manager;
    QList<Finding> findings;
    if (const std::optional<Finding> upgrade = upgradeFinding(evidence, server.has_value()))
        findings.append(*upgrade);
    if (server && std::ranges::all_of(evidence.snapshot.reports, &NodeReport::lacksAlerts))
        findings.append({.code = FindingCode::NoAlerts,
                         .title = u"No alerts are set"_s,
                         .effect = u"Nobody is told when a server fails."_s,
                         .remedy = {.action = RemedyAction::SetAlerts}});
    if (manager && manager->holdsAuthority && !manager->isAuthoritySaved)
        findings.append({.code = FindingCode::AuthorityUnsaved,
                         .title = u"The key of the cluster's authority has not been saved"_s,
                         .effect = u"If this machine is lost, all clients need a new ca.crt."_s,
                         .remedy = {.action = RemedyAction::SaveAuthority,
                                    .advice = u"Keep the copy away from this machine."_s}});
    if (server && server->backupServers.size() == 1 && server->lacksHandOver)
        findings.append(
            {.code = FindingCode::BackupsOnOneServer,
             .subjects = server->backupServers,
             .title = u"Only %1 keeps backups"_s.arg(server->backupServers.first()),
             .effect = u"They are lost with that server."_s,
             .remedy = {.advice = u"Name a second server with \"ringctl cluster schedule --on\", or let "
                                  "--hand-to copy them."_s}});
    for (Finding& finding : findings)
        finding.severity = FindingSeverity::Notice;
    return findings;
}

} // namespace ringmaster
