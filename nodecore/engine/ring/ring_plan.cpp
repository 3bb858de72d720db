// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/ring/ring_plan.h"

#include "nodecore/engine/ring/common_ranges.h"

#include <algorithm>
#include <iterator>
#include <tuple>

namespace ringmaster {

namespace {

// Returns the nodes of `list` that are not in `without`, in the order of `list`.
std::vector<NodeId> difference(const std::vector<NodeId>& list, const std::vector<NodeId>& without)
{
    std::vector<NodeId> rest;
    std::copy_if(list.begin(), list.end(), std::back_inserter(rest), [&](NodeId node) {
        return std::find(without.begin(), without.end(), node) == without.end();
    });
    return rest;
}

// Joins neighbouring ranges if they are equal otherwise. `parts` must be sorted.
template <class T, class Alike>
void joinNeighbours(std::vector<T>& parts, Alike alike)
{
    std::vector<T> joined;
    for (const T& part : parts) {
        const bool follows = !joined.empty() && alike(joined.back(), part) &&
                             joined.back().range.last.value + 1 == part.range.first.value;
        if (follows)
            joined.back().range.last = part.range.last;
        else
            joined.push_back(part);
    }
    parts = std::move(joined);
}

void addMoves(RingPlan& plan, SlotRange range, const std::vector<NodeId>& before,
              const std::vector<NodeId>& after, const std::function<bool(NodeId)>& isReachable)
{
    const std::vector<NodeId> gaining = difference(after, before);
    const std::vector<NodeId> losing = difference(before, after);
    const auto canGive = [&](NodeId node) { return !isReachable || isReachable(node); };
    const auto holder = std::find_if(before.begin(), before.end(), canGive);
    for (size_t i = 0; i < gaining.size(); ++i) {
        NodeId from = gaining[i];
        if (i < losing.size() && (canGive(losing[i]) || holder == before.end()))
            from = losing[i];
        else if (!before.empty())
            from = holder == before.end() ? before.front() : *holder;
        plan.moves.push_back(RingMove{range, from, gaining[i]});
    }
    for (const NodeId node : losing)
        plan.losses.push_back(RingLoss{range, node});
}

std::vector<RingLoad> loadsOf(const HashRing& before, const HashRing& after)
{
    std::vector<NodeId> nodes;
    std::set_union(before.nodes().begin(), before.nodes().end(), after.nodes().begin(), after.nodes().end(),
                   std::back_inserter(nodes));
    std::vector<RingLoad> loads;
    for (const NodeId node : nodes) {
        loads.push_back({.node = node,
                         .primaryBefore = before.primarySlots(node),
                         .primaryAfter = after.primarySlots(node),
                         .replicaBefore = before.replicaSlots(node),
                         .replicaAfter = after.replicaSlots(node)});
    }
    return loads;
}

} // namespace

qint64 RingPlan::slotsMoved() const
{
    qint64 slots = 0;
    for (const RingMove& move : moves)
        slots += move.range.slots();
    return slots;
}

RingPlan planRing(const HashRing& before, const HashRing& after,
                  const std::function<bool(NodeId)>& isReachable)
{
    RingPlan plan;
    for (const SlotRange range : commonRanges(before, after))
        addMoves(plan, range, before.preferenceList(range.last), after.preferenceList(range.last),
                 isReachable);

    std::sort(plan.moves.begin(), plan.moves.end(), [](const RingMove& a, const RingMove& b) {
        return std::tie(a.to, a.range.first, a.from) < std::tie(b.to, b.range.first, b.from);
    });
    joinNeighbours(plan.moves,
                   [](const RingMove& a, const RingMove& b) { return a.to == b.to && a.from == b.from; });
    std::sort(plan.losses.begin(), plan.losses.end(), [](const RingLoss& a, const RingLoss& b) {
        return std::tie(a.node, a.range.first) < std::tie(b.node, b.range.first);
    });
    joinNeighbours(plan.losses, [](const RingLoss& a, const RingLoss& b) { return a.node == b.node; });
    plan.loads = loadsOf(before, after);
    return plan;
}

} // namespace ringmaster
