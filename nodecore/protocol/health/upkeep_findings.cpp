// SPDX-License-Identifier: GPL-3.0-or-later
// Certificates, clocks, addresses, jobs, supervision and the number of replicas.
#include "nodecore/engine/ring/replication.h"
#include "nodecore/protocol/health/evidence.h"
#include "nodecore/protocol/words/security.h"

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

bool isInstalled(const ManagedNode& node)
{
    return node.state != ManagedNode::State::Unknown && node.state != ManagedNode::State::Missing;
}

// A job changes nothing on a server that is away or full. What waits there is no finding until that is
// mended.
bool isChangeable(const ManagedNode& node)
{
    return isInstalled(node) && !node.isServerFull;
}

std::optional<Finding> certificateFinding(const Evidence& evidence)
{
    const HealthSnapshot& snapshot = evidence.snapshot;
    QDateTime first = snapshot.manager ? snapshot.manager->loginExpires : QDateTime();
    for (const QString& member : evidence.members) {
        const NodeReport* report = evidence.reportOf(member);
        const ManagedNode* node = evidence.managed(member);
        const QDateTime expires = node != nullptr
                                      ? (isChangeable(*node) ? node->certificateExpires : QDateTime())
                                  : report != nullptr ? report->certificateExpires
                                                      : QDateTime();
        if (expires.isValid() && (!first.isValid() || expires < first))
            first = expires;
    }
    const qint64 left = snapshot.now.secsTo(first);
    if (!first.isValid() || left > NodeSecurity::warningTime.count())
        return std::nullopt;
    const Remedy remedy =
        evidence.servers.isEmpty()
            ? Remedy{.advice = u"Renew them with \"ringctl pki renew\". No node needs a restart."_s}
            : Remedy{.action = RemedyAction::Renew};
    if (left <= 0)
        return Finding{.code = FindingCode::CertificateExpired,
                       .severity = FindingSeverity::Critical,
                       .since = first,
                       .title = u"Certificates have expired"_s,
                       .effect = u"Clients and nodes refuse new connections with them."_s,
                       .remedy = remedy};
    return Finding{.code = FindingCode::CertificateExpires,
                   .since = first.addSecs(-NodeSecurity::warningTime.count()),
                   .title = u"Certificates expire in %1"_s.arg(spanText(left)),
                   .effect = u"Clients and nodes will then refuse new connections."_s,
                   .remedy = remedy};
}

std::optional<Finding> clockFinding(const Evidence& evidence)
{
    constexpr qint64 toleratedMs = 10'000;
    QList<qint64> offsets;
    for (const NodeReport& report : evidence.snapshot.reports)
        offsets.append(report.clockAheadMs);
    std::ranges::sort(offsets);
    const qint64 usual = offsets.value(offsets.size() / 2);
    const QStringList nodes = evidence.reporting(
        [usual](const NodeReport& report) { return std::abs(report.clockAheadMs - usual) > toleratedMs; });
    if (nodes.isEmpty())
        return std::nullopt;
    const qint64 ahead = evidence.reportOf(nodes.first())->clockAheadMs - usual;
    const QStringList places = evidence.placesOf(nodes);
    return Finding{.code = FindingCode::ClockSkew,
                   .subjects = places,
                   .title = places.size() > 1
                                ? about(places, {}, u"The clocks of %1 differ from the others"_s)
                                : u"The clock of %1 is %2 %3"_s.arg(places.first(),
                                                                    spanText(std::abs(ahead) / 1000),
                                                                    ahead > 0 ? u"ahead"_s : u"behind"_s),
                   .effect = u"Values and leases expire at the wrong time."_s,
                   .remedy = {.advice = u"Set the clock, and let NTP keep it."_s}};
}

std::optional<Finding> replicasFinding(const Evidence& evidence)
{
    const NodeReport* view = evidence.view;
    if (view == nullptr || view->replicas == 0 || view->replicas >= defaultReplicasOf(view->members.size()))
        return std::nullopt;
    const bool isSingle = view->replicas == 1;
    Finding finding{.code = FindingCode::FewReplicas,
                    .title = u"%1 nodes keep only %2 of each key"_s.arg(view->members.size())
                                 .arg(isSingle ? u"one copy"_s : u"two copies"_s),
                    .effect = isSingle ? u"One lost disk loses keys for good."_s
                                       : u"The loss of one node can make requests fail, or lose writes."_s};
    if (view->growsReplicas) {
        finding.severity = FindingSeverity::Notice;
        finding.remedy = {.action = RemedyAction::Wait,
                          .advice = u"N rises as soon as all members have their copies."_s};
        return finding;
    }
    // Until an upgrade is finalized, only the member that was told knows of a choice. No change of N can
    // begin during another change.
    if (view->isChanging || !std::ranges::all_of(evidence.snapshot.reports, &NodeReport::isReplicasUnsure))
        return std::nullopt;
    // N=2 would count as chosen, and stay when a third node joins.
    const bool needsForce = view->members.size() < Replication().replicas;
    finding.remedy = {
        .action = needsForce ? RemedyAction::None : RemedyAction::RaiseReplicas,
        .advice =
            u"Run \"ringctl cluster set --replicas 3%1 --yes\", and remove the old N from the settings of "
            u"nodes "
            "that lack keep-settings. If you want N=%2, confirm it with \"ringctl cluster set --replicas %2 --yes\"."_s
                .arg(needsForce ? u" --force"_s : QString(), QString::number(view->replicas))};
    return finding;
}

// Nodes that a job has not brought onto the ring.
QStringList straysWhere(const Evidence& evidence, const std::function<bool(const ManagedNode&)>& condition)
{
    QStringList strays;
    for (const ManagedNode& node : evidence.snapshot.manager.value_or(ManagerFacts()).nodes) {
        if (!node.isMember && !evidence.members.contains(node.name) && condition(node))
            strays.append(node.name);
    }
    return strays;
}

bool blocksJob(const ManagedNode& node)
{
    const bool isWiped = node.isMember && node.state == ManagedNode::State::Missing;
    return node.state == ManagedNode::State::Unknown || isWiped || node.isServerFull;
}

Remedy remedyForUnfinishedJob(const Evidence& evidence)
{
    const QStringList stuck = straysWhere(evidence, blocksJob);
    if (stuck.isEmpty())
        return {.action = RemedyAction::Continue,
                .advice = u"If it cannot go on, \"ringctl cluster abandon\" gives it up."_s};
    const QStringList servers = evidence.placesOf(stuck);
    return {.action = RemedyAction::Retire,
            .targets = stuck,
            .advice = about(servers, u"The job needs %1, which does not answer or is full."_s,
                            u"The job needs %1, which do not answer or are full."_s) +
                      u" Mend that and continue the job, or retire the new nodes, which hold no keys yet."_s};
}

QList<Finding> jobFindings(const Evidence& evidence)
{
    if (evidence.isJobRunning)
        return {};
    const std::optional<ManagerFacts>& manager = evidence.snapshot.manager;
    const bool isUnfinished =
        manager ? !manager->unfinishedJob.isEmpty()
                : evidence.view && evidence.view->server && evidence.view->server->isJobUnfinished;
    if (isUnfinished)
        return {{.code = FindingCode::JobUnfinished,
                 .title =
                     manager ? u"A job is unfinished: "_s + manager->unfinishedJob : u"A job is unfinished"_s,
                 .effect = u"It was interrupted or has failed, and other changes wait for it."_s,
                 .remedy = remedyForUnfinishedJob(evidence)}};
    const QStringList strays = straysWhere(evidence, [](const ManagedNode&) { return true; });
    if (strays.isEmpty())
        return {};
    return {{.code = FindingCode::JobUnfinished,
             .severity = FindingSeverity::Notice,
             .subjects = evidence.placesOf(strays),
             .title = about(strays, u"%1 is left from a job that was given up"_s,
                            u"%1 are left from a job that was given up"_s),
             .effect = u"Such a node holds no keys."_s,
             .remedy = {.action = RemedyAction::Retire, .targets = strays}}};
}

QList<Finding> serverUpkeepFindings(const Evidence& evidence)
{
    QList<Finding> findings;
    const auto serversWhere = [&evidence](const std::function<bool(const ManagedNode&)>& condition) {
        return evidence.placesOf(evidence.membersWhere(
            [&](const ManagedNode& node) { return isChangeable(node) && condition(node); }));
    };
    if (const QStringList moved = serversWhere(&ManagedNode::hasLostAddress); !moved.isEmpty())
        findings.append({.code = FindingCode::AddressChanged,
                         .subjects = moved,
                         .title = about(moved, u"%1 has a new address"_s, u"%1 have new addresses"_s),
                         .remedy = {.action = RemedyAction::Start,
                                    .advice = u"The nodes move to the new addresses with their data. Clients "
                                              "that dial the old ones need the new ones."_s}});
    if (const QStringList behind = serversWhere(&ManagedNode::isServerBehind); !behind.isEmpty())
        findings.append({.code = FindingCode::ServerBehind,
                         .subjects = behind,
                         .title = about(behind, u"%1 has missed a job"_s, u"%1 have missed a job"_s),
                         .effect = u"Certificates, revocations or settings may be outdated there."_s,
                         .remedy = {.action = RemedyAction::Start}});
    const QStringList unsupervised = evidence.membersWhere(
        [](const ManagedNode& node) { return isInstalled(node) && !node.rebootRemedy.isEmpty(); });
    if (const QStringList servers = evidence.placesOf(unsupervised); !servers.isEmpty())
        findings.append({.code = FindingCode::Unsupervised,
                         .severity = FindingSeverity::Notice,
                         .subjects = servers,
                         .title = about(servers, u"%1 does not start its nodes after a reboot"_s,
                                        u"%1 do not start their nodes after a reboot"_s),
                         .remedy = {.advice = evidence.managed(unsupervised.first())->rebootRemedy}});
    const QStringList closed = evidence.membersWhere([&evidence](const ManagedNode& node) {
        return node.state == ManagedNode::State::Unknown && !node.hasNewHostKey && evidence.isUp(node.name);
    });
    if (const QStringList servers = evidence.placesOf(closed); !servers.isEmpty())
        findings.append({.code = FindingCode::Unknown,
                         .subjects = servers,
                         .title = about(servers, u"%1 serves, but ssh does not reach it"_s,
                                        u"%1 serve, but ssh does not reach them"_s),
                         .effect = u"No job can act there."_s,
                         .remedy = {.advice = evidence.managed(closed.first())->problem}});
    return findings;
}

} // namespace

std::optional<Finding> incompletenessFinding(const Evidence& evidence)
{
    const ManagerFacts manager = evidence.snapshot.manager.value_or(ManagerFacts());
    if (!manager.isIncomplete)
        return std::nullopt;
    Finding finding{
        .code = FindingCode::JobUnfinished,
        .title = u"A job is unfinished: "_s + manager.unfinishedJob,
        .effect = u"The cluster may lack nodes, and after a rebuild its keys and users. Keep clients away."_s,
        .remedy = {.action = RemedyAction::Wait}};
    if (evidence.isJobRunning)
        return finding;
    QStringList stuck;
    for (const ManagedNode& node : manager.nodes) {
        if (blocksJob(node))
            stuck.append(node.name);
    }
    finding.severity = FindingSeverity::Critical;
    finding.remedy = {.action = stuck.isEmpty() ? RemedyAction::Continue : RemedyAction::None};
    if (!stuck.isEmpty())
        finding.remedy.advice =
            about(evidence.placesOf(stuck), u"%1 does not answer, is full, or was wiped. "_s,
                  u"%1 do not answer, are full, or were wiped. "_s);
    finding.remedy.advice +=
        u"If the job cannot go on, run \"ringctl cluster destroy %1 --force\", and begin again."_s.arg(
            evidence.snapshot.cluster);
    return finding;
}

QList<Finding> upkeepFindings(const Evidence& evidence)
{
    QList<Finding> findings = jobFindings(evidence) + serverUpkeepFindings(evidence);
    for (const std::optional<Finding>& finding :
         {certificateFinding(evidence), clockFinding(evidence), replicasFinding(evidence)}) {
        if (finding)
            findings.append(*finding);
    }
    return findings;
}

} // namespace ringmaster
