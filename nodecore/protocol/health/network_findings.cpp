// SPDX-License-Identifier: GPL-3.0-or-later
// Members that run, but do not reach each other, reach each other slowly, or do not serve.
#include "nodecore/protocol/health/evidence.h"

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// Links take a moment after a start, and so does the notice of a death.
constexpr qint64 shortestCutMs = 3000;

QStringList cutOffFrom(const NodeReport& report, const Evidence& evidence)
{
    return evidence.reporting([&](const NodeReport& other) {
        return report.silentMs.value(other.name) >= shortestCutMs && !other.isChanging && !report.isChanging;
    });
}

// Says what a client gets through each of these nodes. Those with the same effect share a sentence.
QString effectsThrough(const QStringList& nodes, const Evidence& evidence)
{
    QStringList effects;
    QHash<QString, QStringList> nodesWith;
    for (const QString& node : nodes) {
        const QString effect = effectOf(evidence.reportOf(node)->failing, false);
        if (!nodesWith.contains(effect))
            effects.append(effect);
        nodesWith[effect].append(node);
    }
    for (QString& effect : effects)
        effect = u"Through %1: %2"_s.arg(about(nodesWith.value(effect), u"%1"_s, u"%1"_s), effect);
    return effects.join(u' ');
}

std::optional<Finding> splitIn(const Evidence& evidence)
{
    // The node that misses the most members names the cut.
    const NodeReport* worst = nullptr;
    QStringList missed;
    for (const QString& node : evidence.reporting([](const NodeReport&) { return true; })) {
        const NodeReport* report = evidence.reportOf(node);
        if (const QStringList cut = cutOffFrom(*report, evidence); cut.size() > missed.size()) {
            worst = report;
            missed = cut;
        }
    }
    if (worst == nullptr)
        return std::nullopt;
    const QStringList side =
        evidence.reporting([&](const NodeReport& report) { return cutOffFrom(report, evidence) == missed; });
    const bool hasMoreCuts = std::ranges::any_of(missed, [&](const QString& node) {
        const QStringList cut = cutOffFrom(*evidence.reportOf(node), evidence);
        return std::ranges::find_first_of(cut, missed) != cut.end();
    });
    const bool isFailing = std::ranges::any_of(
        side + missed, [&](const QString& node) { return evidence.reportOf(node)->failing.isAny(); });
    return Finding{
        .code = FindingCode::Split,
        .severity = isFailing ? FindingSeverity::Critical : FindingSeverity::Warning,
        .subjects = evidence.placesOf(side),
        .since = evidence.missedSince(side),
        .title = u"The network is split: %1 cannot reach %2%3"_s.arg(
            about(side, u"%1"_s, u"%1"_s), about(missed, u"%1"_s, u"%1"_s),
            hasMoreCuts ? u", which are split too"_s : QString()),
        .effect = effectsThrough(side, evidence) + u' ' + effectsThrough(missed, evidence),
        .remedy = {.advice = u"Repair the network, and replace no node that runs. Keys that are written on "
                             "both sides get siblings."_s}};
}

// Both ends of a link see its delay, so the members that most others call slow are named.
std::optional<Finding> slowLinksIn(const Evidence& evidence)
{
    QMap<QString, int> votes;
    for (const NodeReport& report : evidence.snapshot.reports) {
        for (const QString& member : report.slowMembers)
            ++votes[member];
    }
    if (votes.isEmpty())
        return std::nullopt;
    const QStringList slow = votes.keys(std::ranges::max(votes.values()));
    return Finding{.code = FindingCode::SlowLink,
                   .subjects = evidence.placesOf(slow),
                   .title = about(slow, u"%1 takes over a second to answer the other nodes"_s,
                                  u"%1 take over a second to answer the other nodes"_s),
                   .effect =
                       u"Overwrites, updates and strict writes go to a key's first primary, so some are "
                       "slow or time out."_s,
                   .remedy = {.advice = u"Look at the network and the load of that machine. Until it is "
                                        "mended, a stopped node does less harm than a slow one."_s}};
}

QList<Finding> notServingIn(const Evidence& evidence)
{
    QList<Finding> findings;
    const QStringList changing =
        evidence.reporting([](const NodeReport& report) { return report.isChanging; });
    const QStringList refusing = evidence.reporting(
        [](const NodeReport& report) { return !report.isChanging && !report.notServing.isEmpty(); });
    if (!refusing.isEmpty())
        findings.append(
            {.code = FindingCode::NodeNotServing,
             .subjects = evidence.placesOf(refusing),
             .title = about(refusing, u"%1 runs, but does not serve"_s, u"%1 run, but do not serve"_s),
             .remedy = {.advice = evidence.reportOf(refusing.first())->notServing}});
    else if (!changing.isEmpty())
        findings.append({.code = FindingCode::NodeNotServing,
                         .severity = FindingSeverity::Notice,
                         .subjects = evidence.placesOf(changing),
                         .title = about(changing, u"%1 is starting, or takes part in a change of the ring"_s,
                                        u"%1 are starting, or take part in a change of the ring"_s),
                         .remedy = {.action = RemedyAction::Wait}});
    return findings;
}

std::optional<Finding> unheardIn(const Evidence& evidence)
{
    QStringList unheard = evidence.members;
    unheard.removeIf([&evidence](const QString& member) {
        const ManagedNode* node = evidence.managed(member);
        const bool hasEnded = node != nullptr && node->state != ManagedNode::State::Running &&
                              node->state != ManagedNode::State::Unknown;
        const bool isHeard =
            evidence.reportOf(member) != nullptr && !evidence.snapshot.unheard.contains(member);
        return hasEnded || isHeard || !evidence.isUp(member);
    });
    if (unheard.isEmpty())
        return std::nullopt;
    return Finding{.code = FindingCode::Unknown,
                   .severity = FindingSeverity::Notice,
                   .subjects = evidence.placesOf(unheard),
                   .title =
                       about(unheard, u"%1 is up, but sends no report"_s, u"%1 are up, but send no report"_s),
                   .effect = u"Disks, damage, clocks and backups are not checked there."_s,
                   .remedy = {.advice = evidence.snapshot.unheard.value(unheard.first())}};
}

} // namespace

QList<Finding> networkFindings(const Evidence& evidence)
{
    const std::optional<Finding> split = splitIn(evidence);
    // A node that is cut off may refuse clients for that reason.
    QList<Finding> findings = split ? QList{*split} : notServingIn(evidence);
    for (const std::optional<Finding>& finding : {slowLinksIn(evidence), unheardIn(evidence)}) {
        if (finding)
            findings.append(*finding);
    }
    return findings;
}

} // namespace ringmaster
