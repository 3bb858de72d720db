// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/changes/plan_forecast.h"

#include "nodecore/engine/membership/rules/risk.h"

#include <algorithm>
#include <cmath>
#include <numeric>

namespace ringmaster {

namespace {

// A node that was removed and has joined again is listed twice. Returns -1 if no present member has the name.
int presentMemberNamed(const ClusterSnapshot& snapshot, const QString& name)
{
    const auto found = std::ranges::find_if(snapshot.members, [&](const MemberSnapshot& member) {
        return member.name == name && member.state != MemberState::Removed;
    });
    return found == snapshot.members.end() ? -1 : static_cast<int>(found - snapshot.members.begin());
}

// Without tokens the member leaves the ring. An unknown member is added, and counts as reachable.
void giveTokens(ClusterSnapshot& snapshot, const QString& name, const QList<Slot>& tokens)
{
    int index = presentMemberNamed(snapshot, name);
    if (index < 0) {
        index = static_cast<int>(snapshot.members.size());
        snapshot.members.append(MemberSnapshot());
        snapshot.members.last().name = name;
        snapshot.members.last().reachable = true;
    }
    snapshot.members[index].tokens = static_cast<int>(tokens.size());
    snapshot.members[index].state = tokens.isEmpty() ? MemberState::Left : MemberState::Ready;
    snapshot.tokens.removeIf([index](const TokenSnapshot& token) { return token.member == index; });
    for (const Slot slot : tokens)
        snapshot.tokens.append({slot, index});
    std::ranges::stable_sort(snapshot.tokens, {}, &TokenSnapshot::slot);
}

void applyOrder(ClusterSnapshot& snapshot, const RingOrder& order)
{
    if (order.kind == ChangeWish::Kind::Settings) {
        snapshot.replicas = order.replication.replicas;
        snapshot.readQuorum = order.replication.readQuorum;
        snapshot.writeQuorum = order.replication.writeQuorum;
        return;
    }
    if (order.kind != ChangeWish::Kind::Replace)
        return giveTokens(snapshot, order.node, order.tokens);
    giveTokens(snapshot, order.node, tokensOf(snapshot, order.replaces));
    giveTokens(snapshot, order.replaces, {});
}

// snapshot: has the members of both rings.
StepRisk riskOfStep(const RingOrder& order, const HashRing& before, const HashRing& after,
                    const Replication& rulesBefore, const ClusterSnapshot& snapshot)
{
    const auto member = [&](NodeId node) -> const MemberSnapshot& {
        return snapshot.members.at(static_cast<qsizetype>(node.value));
    };
    const auto isReachable = [&](NodeId node) { return member(node).reachable; };
    if (std::ranges::all_of(before.nodes(), isReachable) && std::ranges::all_of(after.nodes(), isReachable))
        return {};
    std::set<NodeId> removed;
    for (const NodeId node : before.nodes()) {
        if (order.kind != ChangeWish::Kind::Leave && member(node).name == departingMemberOf(order))
            removed.insert(node);
    }
    const Replication rules{snapshot.replicas, snapshot.readQuorum, snapshot.writeQuorum};
    const ChangeRisk risk = riskOf(before, after, MemberTable(), removed, {rulesBefore, rules}, isReachable);
    QStringList waitsFor;
    for (const NodeId node : risk.waitsFor)
        waitsFor.append(member(node).name);
    return {risk.slotsAtRisk, waitsFor};
}

QList<PlannedLoad> loadsOf(const PlanForecast& forecast, const RingPlan& plan)
{
    std::map<NodeId, int> gained;
    for (const RingMove& move : plan.moves)
        gained[move.to] += move.range.slots();
    QList<PlannedLoad> loads;
    for (const RingLoad& load : plan.loads)
        loads.append({.name = forecast.nameOf(load.node),
                      .slotsNow = load.replicaBefore,
                      .slotsAfter = load.replicaAfter,
                      .slotsGained = gained[load.node]});
    return loads;
}

// How many slots of a part of the ring a node replicates before the plan, and what becomes of them.
struct PartSlots {
    int before = 0;
    int kept = 0;
    int gained = 0;
};

PartSlots slotsOfPart(const PlanForecast& forecast, NodeId node, int first, int last)
{
    PartSlots slots;
    for (int number = first; number <= last; ++number) {
        const Slot slot{static_cast<quint16>(number)};
        const bool isBefore = forecast.now.ring.hashRing().isPrimary(node, slot);
        const bool isAfter = forecast.after.ring.hashRing().isPrimary(node, slot);
        slots.before += isBefore;
        slots.kept += isBefore && isAfter;
        slots.gained += !isBefore && isAfter;
    }
    return slots;
}

} // namespace

const QString& PlanForecast::nameOf(NodeId node) const
{
    return after.snapshot.members.at(static_cast<qsizetype>(node.value)).name;
}

qint64 PlanForecast::slotsMoved() const
{
    return std::accumulate(moves.begin(), moves.end(), qint64{0},
                           [](qint64 sum, const RingMove& move) { return sum + move.range.slots(); });
}

QStringList PlanForecast::awaitedIn(qsizetype step, QStringList members) const
{
    for (const RingOrder& order : orders) {
        if (order.kind == ChangeWish::Kind::Remove && orders.at(step).kind == order.kind)
            members.removeAll(order.node);
    }
    return members;
}

void PlanForecast::countKeys(const ClusterSnapshot& snapshot)
{
    QHash<QString, const MemberSnapshot*> members;
    for (const MemberSnapshot& member : snapshot.members) {
        if (!hasLeftRing(member))
            members.insert(member.name, &member);
    }
    qint64 keys = 0;
    qint64 slots = 0;
    for (PlannedLoad& load : loads) {
        const MemberSnapshot* member = members.value(load.name);
        load.keysNow = member ? member->keys : 0;
        if (member && member->reachable) {
            keys += load.keysNow;
            slots += load.slotsNow;
        }
    }
    const auto part = [](qint64 whole, qint64 share, qint64 of) {
        return of == 0 ? 0 : std::llround(double(whole) * double(share) / double(of));
    };
    for (PlannedLoad& load : loads) {
        const int slotsKept = load.slotsAfter - load.slotsGained;
        load.keysAfter = part(load.keysNow, slotsKept, load.slotsNow) + part(keys, load.slotsGained, slots);
    }
}

PlanForecast forecastOf(const ClusterFacts& facts, const QList<RingOrder>& orders, const ClientPlan& plan)
{
    PlanForecast forecast;
    forecast.orders = orders;
    forecast.plan = plan;
    forecast.now = facts;
    // In a split, the members of the other sides cannot take part.
    ClusterSnapshot snapshot = seenFrom(facts.snapshot.answeredBy, facts.snapshot);
    NodeHues hues = facts.hues;
    ClusterRing ring = facts.ring;
    qint64 slotsCopied = 0;
    for (RingOrder& order : forecast.orders) {
        const ClientPlan::Node* planned = plan.node(order.node);
        if (order.kind == ChangeWish::Kind::Join && order.tokens.isEmpty() && planned != nullptr)
            order.tokens = planned->tokens;
        const Replication rulesBefore{snapshot.replicas, snapshot.readQuorum, snapshot.writeQuorum};
        applyOrder(snapshot, order);
        if (!order.node.isEmpty())
            hues.assignHues({order.node});
        const ClusterRing previous = std::exchange(ring, ClusterRing(snapshot));
        slotsCopied += planRing(previous.hashRing(), ring.hashRing()).slotsMoved();
        forecast.stepRisks.append(
            riskOfStep(order, previous.hashRing(), ring.hashRing(), rulesBefore, snapshot));
    }
    forecast.after = clusterFacts(snapshot, {}, hues, 0, facts);
    const RingPlan whole = planRing(facts.ring.hashRing(), ring.hashRing(), [&](NodeId node) {
        return snapshot.members.at(static_cast<qsizetype>(node.value)).reachable;
    });
    forecast.moves = whole.moves;
    forecast.slotsCopiedTwice = slotsCopied - whole.slotsMoved();
    forecast.loads = loadsOf(forecast, whole);
    forecast.countKeys(facts.snapshot);
    return forecast;
}

QList<Slot> tokensOf(const ClusterSnapshot& snapshot, const QString& member)
{
    const int index = presentMemberNamed(snapshot, member);
    QList<Slot> tokens;
    for (const TokenSnapshot& token : snapshot.tokens) {
        if (token.member == index)
            tokens.append(token.slot);
    }
    return tokens;
}

qint64 arrivedKeys(const PlanForecast& forecast, const QString& receiver, const QList<qint64>& before,
                   const QList<qint64>& now)
{
    if (now.isEmpty() || now.size() != before.size() || slotCount % now.size() != 0)
        return 0;
    const int width = slotCount / static_cast<int>(now.size());
    double keys = 0;
    for (const RingMove& move : forecast.moves) {
        if (forecast.nameOf(move.to) != receiver)
            continue;
        for (int part = move.range.first.value / width; part <= move.range.last.value / width; ++part) {
            const int first = part * width;
            const int last = first + width - 1;
            const int covered =
                std::min<int>(last, move.range.last.value) - std::max<int>(first, move.range.first.value) + 1;
            const PartSlots slots =
                covered == width ? PartSlots{.gained = width} : slotsOfPart(forecast, move.to, first, last);
            const double keptKeys = double(before.at(part)) * slots.kept / std::max(1, slots.before);
            keys += std::max(0.0, double(now.at(part)) - keptKeys) * covered / slots.gained;
        }
    }
    return std::llround(keys);
}

} // namespace ringmaster
