// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/membership/rules/risk.h"

#include "nodecore/engine/membership/rules/comparisons.h"
#include "nodecore/engine/ring/common_ranges.h"

#include <QStringList>

#include <algorithm>
#include <limits>

namespace ringmaster {

namespace {

class Weighing {
public:
    Weighing(const HashRing& before, const HashRing& after, const std::set<NodeId>& removed,
             const PlanRules& rules, const std::function<bool(NodeId)>& isReachable)
        : m_before(before)
        , m_after(after)
        , m_removed(removed)
        , m_rules(rules)
        , m_isReachable(isReachable)
    {}

    // `count` slots from this one on have the same replicas, before and after the change.
    void weigh(Slot slot, int count)
    {
        const std::vector<NodeId>& before = m_before.preferenceList(slot);
        const std::vector<NodeId>& after = m_after.preferenceList(slot);
        if (!hasQuorum(before, m_rules.before) || !hasQuorum(after, m_rules.after)) {
            slotsAtRisk += count;
            collectAway(before, away);
            collectAway(after, away);
        }
        std::vector<NodeId> incoming;
        std::copy_if(after.begin(), after.end(), std::back_inserter(incoming), [&](NodeId node) {
            return std::find(before.begin(), before.end(), node) == before.end();
        });
        collectAway(incoming, receiversAway);
        if (!meet(m_rules.before, m_rules.after))
            collectAway(after, membersAway);
        if (!incoming.empty())
            weighSources(before);
        weighAfter(before, after, count);
    }

    int slotsAtRisk = 0;
    int slotsWithoutQuorumAfter = 0;
    int slotsBelowReplicasAfter = 0;
    // Smallest number of replicas that remain of a slot that loses some.
    size_t fewestAfter = std::numeric_limits<size_t>::max();
    std::set<NodeId> away;
    std::set<NodeId> receiversAway;
    std::set<NodeId> membersAway; // members that a change of N, R or W waits for
    std::set<NodeId> sourcesAway;

private:
    bool hasQuorum(const std::vector<NodeId>& replicas, const Replication& rules) const
    {
        const auto there = std::count_if(replicas.begin(), replicas.end(), m_isReachable);
        return there >= std::min<ptrdiff_t>(rules.largerQuorum(), static_cast<ptrdiff_t>(replicas.size()));
    }
    void collectAway(const std::vector<NodeId>& nodes, std::set<NodeId>& to) const
    {
        std::copy_if(nodes.begin(), nodes.end(), std::inserter(to, to.end()),
                     [this](NodeId node) { return !m_isReachable(node); });
    }
    void weighSources(const std::vector<NodeId>& before)
    {
        std::vector<NodeId> sources;
        std::copy_if(before.begin(), before.end(), std::back_inserter(sources),
                     [this](NodeId node) { return m_removed.find(node) == m_removed.end(); });
        const ptrdiff_t wanted = comparisonsNeeded(before.size(), m_rules.before.smallerQuorum());
        const auto there = std::count_if(sources.begin(), sources.end(), m_isReachable);
        if (there < std::min(wanted, static_cast<ptrdiff_t>(sources.size())))
            collectAway(sources, sourcesAway);
    }

    // Checks the ring after the change. What was already lacking before is not a consequence of the change.
    void weighAfter(const std::vector<NodeId>& before, const std::vector<NodeId>& after, int count)
    {
        const auto lacksMore = [&](int neededBefore, int neededAfter) {
            const int missed = std::max(0, neededBefore - static_cast<int>(before.size()));
            return neededAfter - static_cast<int>(after.size()) > missed;
        };
        const bool lacksQuorum = lacksMore(m_rules.before.largerQuorum(), m_rules.after.largerQuorum());
        const bool lacksReplicas = lacksMore(m_rules.before.replicas, m_rules.after.replicas);
        if (lacksQuorum || lacksReplicas)
            fewestAfter = std::min(fewestAfter, after.size());
        slotsWithoutQuorumAfter += lacksQuorum ? count : 0;
        slotsBelowReplicasAfter += lacksReplicas ? count : 0;
    }

    const HashRing& m_before;
    const HashRing& m_after;
    const std::set<NodeId>& m_removed;
    const PlanRules& m_rules;
    const std::function<bool(NodeId)>& m_isReachable;
};

QString namesOf(const std::set<NodeId>& nodes, const MemberTable& members)
{
    QStringList names;
    for (const NodeId node : nodes)
        names.append(members.find(node) ? members.find(node)->name : node.toString());
    names.sort();
    return names.join(QStringLiteral(", "));
}

QString slotsOfAll(int count)
{
    return QStringLiteral("%1 of %2 slots").arg(count).arg(slotCount);
}

QString wordsFor(const Weighing& weighed, const MemberTable& members)
{
    QStringList parts;
    if (weighed.slotsAtRisk > 0)
        parts.append(QStringLiteral("%1 have no quorum of replicas during the change, because %2 cannot be "
                                    "reached: strict requests for their keys would fail")
                         .arg(slotsOfAll(weighed.slotsAtRisk), namesOf(weighed.away, members)));
    if (!weighed.receiversAway.empty())
        parts.append(
            QStringLiteral("%1 receives data but cannot be reached: the change waits until it is back")
                .arg(namesOf(weighed.receiversAway, members)));
    if (!weighed.membersAway.empty())
        parts.append(QStringLiteral("a change of N, R or W needs every member: it waits for %1, which cannot "
                                    "be reached, until it is back or removed")
                         .arg(namesOf(weighed.membersAway, members)));
    if (!weighed.sourcesAway.empty())
        parts.append(
            QStringLiteral("with these quorums, moved data is complete only after a comparison with %1, "
                           "which cannot be reached: the change waits until it is back or removed")
                .arg(namesOf(weighed.sourcesAway, members)));
    return parts.join(QStringLiteral("; "));
}

// Returns, for example, "R=2 and W=2 need": the quorums that exceed this number of replicas.
QString needsMoreThan(int replicas, const Replication& rules)
{
    QStringList quorums;
    if (rules.readQuorum > replicas)
        quorums.append(QStringLiteral("R=%1").arg(rules.readQuorum));
    if (rules.writeQuorum > replicas)
        quorums.append(QStringLiteral("W=%1").arg(rules.writeQuorum));
    return quorums.join(QStringLiteral(" and ")) +
           (quorums.size() == 1 ? QStringLiteral(" needs") : QStringLiteral(" need"));
}

QString consequenceOf(const Weighing& weighed, int slotsLost, const Replication& rules)
{
    QStringList parts;
    const auto fewest = static_cast<int>(weighed.fewestAfter);
    const QString left =
        fewest == 1 ? QStringLiteral("1 replica") : QStringLiteral("%1 replicas").arg(fewest);
    if (slotsLost > 0)
        parts.append(
            QStringLiteral("%1 lose their last replica: their data is lost").arg(slotsOfAll(slotsLost)));
    if (weighed.slotsWithoutQuorumAfter > 0) {
        const bool reads = rules.readQuorum > fewest;
        const bool writes = rules.writeQuorum > fewest;
        parts.append(QStringLiteral("%1 keep %2, but %3 more: then none of their keys can be %4")
                         .arg(slotsOfAll(weighed.slotsWithoutQuorumAfter), left, needsMoreThan(fewest, rules),
                              reads && writes ? QStringLiteral("read or written")
                              : reads         ? QStringLiteral("read")
                                              : QStringLiteral("written")));
    } else if (weighed.slotsBelowReplicasAfter > 0)
        parts.append(
            QStringLiteral("%1 keep %2 instead of N=%3: their keys then survive the loss of fewer nodes")
                .arg(slotsOfAll(weighed.slotsBelowReplicasAfter), left)
                .arg(rules.replicas));
    return parts.join(QStringLiteral("; "));
}

int slotsLosingMajority(const HashRing& ring, const std::set<NodeId>& removed)
{
    int count = 0;
    for (const SlotRange range : replicaRanges(ring)) {
        const std::vector<NodeId>& primaries = ring.preferenceList(range.last);
        if (2 * std::ranges::count_if(primaries, [&](NodeId node) { return removed.contains(node); }) >
            std::ssize(primaries))
            count += range.slots();
    }
    return count;
}

QString cautionAbout(std::set<NodeId> removed, const HashRing& before, const MemberTable& members)
{
    // Leave out members whose removal has ended.
    std::erase_if(removed, [&nodes = before.nodes()](NodeId node) {
        return std::find(nodes.begin(), nodes.end(), node) == nodes.end();
    });
    if (removed.empty())
        return {};
    return QStringLiteral(
               "Make sure that %1 cannot run: a member that is only cut off may go on acknowledging "
               "writes. These writes are lost unless it returns in time (--removed-may-return, 24 hours "
               "by default).")
        .arg(namesOf(removed, members));
}

} // namespace

Error refusalOf(const ChangeRisk& risk, const QString& act)
{
    return {ErrorCode::Conflict, QStringLiteral("%1: %2. Nothing was changed. Add a node first, or accept "
                                                "this with --force (\"force\": true in the API).")
                                     .arg(act, risk.consequence)};
}

int slotsLosingLastCopy(const HashRing& ring, const MemberTable& members, const std::set<NodeId>& removed)
{
    const auto isRemoved = [&removed](NodeId node) { return removed.contains(node); };
    const auto keepsCopy = [&](NodeId node) {
        const Member* member = members.find(node);
        return !isRemoved(node) && (member == nullptr || !member->isUnfilled);
    };
    int lost = 0;
    for (const SlotRange range : replicaRanges(ring)) {
        const std::vector<NodeId>& replicas = ring.preferenceList(range.last);
        if (std::ranges::any_of(replicas, isRemoved) && std::ranges::none_of(replicas, keepsCopy))
            lost += range.slots();
    }
    return lost;
}

ChangeRisk riskOf(const HashRing& before, const HashRing& after, const MemberTable& members,
                  const std::set<NodeId>& removed, const PlanRules& rules,
                  const std::function<bool(NodeId)>& isReachable)
{
    Weighing weighed(before, after, removed, rules, isReachable);
    for (const SlotRange range : commonRanges(before, after))
        weighed.weigh(range.first, range.slots());
    const QString words = wordsFor(weighed, members);
    const int slotsLost = slotsLosingLastCopy(before, members, removed);
    QString consequence = consequenceOf(weighed, slotsLost, rules.after);
    const int withoutMajority =
        members.settings().strict.all().isEmpty() ? 0 : slotsLosingMajority(before, removed);
    if (withoutMajority > 0)
        consequence +=
            (consequence.isEmpty() ? QString() : QStringLiteral("; ")) +
            QStringLiteral(
                "%1 lose a majority of their primaries: their strict keys may return to older values")
                .arg(slotsOfAll(withoutMajority));
    ChangeRisk risk{
        .slotsAtRisk = weighed.slotsAtRisk,
        .slotsLost = slotsLost,
        .slotsWithoutQuorumAfter = weighed.slotsWithoutQuorumAfter,
        .slotsBelowReplicasAfter = weighed.slotsBelowReplicasAfter,
        .slotsLosingMajority = withoutMajority,
        .waitsFor = weighed.receiversAway,
        .consequence = consequence,
        .words = words.isEmpty() || consequence.isEmpty() ? words + consequence
                                                          : words + QStringLiteral("; ") + consequence,
        .caution = cautionAbout(removed, before, members),
    };
    risk.waitsFor.insert(weighed.membersAway.begin(), weighed.membersAway.end());
    risk.waitsFor.insert(weighed.sourcesAway.begin(), weighed.sourcesAway.end());
    return risk;
}

void addFullMembers(ChangeRisk& risk, const HashRing& before, const HashRing& after,
                    const MemberTable& members, const PlanRules& rules, const std::set<NodeId>& full,
                    const std::function<bool(NodeId)>& isReachable)
{
    if (full.empty())
        return;
    const std::set<NodeId> noneRemoved;
    const std::function<bool(NodeId)> takesWrites = [&](NodeId node) {
        return isReachable(node) && !full.contains(node);
    };
    Weighing weighed(before, after, noneRemoved, rules, takesWrites);
    for (const SlotRange range : commonRanges(before, after))
        weighed.weigh(range.first, range.slots());
    const auto hasRoom = [&full](NodeId node) { return !full.contains(node); };
    std::erase_if(weighed.receiversAway, hasRoom);
    std::erase_if(weighed.away, hasRoom);
    QStringList parts;
    if (!weighed.receiversAway.empty())
        parts.append(
            QStringLiteral("data must go to %1, where no writes are taken: the change waits until that ends")
                .arg(namesOf(weighed.receiversAway, members)));
    if (weighed.slotsAtRisk > risk.slotsAtRisk)
        parts.append(QStringLiteral("%1 have no quorum of replicas that answer and take writes, because none "
                                    "are taken on %2: strict writes of their keys may fail")
                         .arg(slotsOfAll(weighed.slotsAtRisk), namesOf(weighed.away, members)));
    if (!risk.words.isEmpty())
        parts.prepend(risk.words);
    risk.words = parts.join(QStringLiteral("; "));
}

} // namespace ringmaster
