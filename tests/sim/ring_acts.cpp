// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/ring_acts.h"

#include <algorithm>

namespace ringmaster::sim {

namespace {

using namespace std::chrono_literals;

const char* nameOf(RingActKind kind)
{
    switch (kind) {
    case RingActKind::Join:
        return "joins";
    case RingActKind::Leave:
        return "is to leave";
    case RingActKind::Return:
        return "is to join again";
    case RingActKind::Move:
        return "is to move";
    case RingActKind::Cancel:
        return "is to cancel";
    case RingActKind::Retire:
        return "is to leave, then to be stopped";
    case RingActKind::Set:
        return "is to change the cluster's N";
    }
    return "";
}

std::vector<Slot> anySlots(SeededRandom& random)
{
    std::vector<Slot> slots;
    for (int token = 0; token < 3; ++token)
        slots.push_back(Slot{static_cast<quint16>(random.below(slotCount))});
    return slots;
}

// A second move at the same time, as if two operators did not know of each other; sometimes to the same
// tokens.
RingAct atTheSameMoment(const RingAct& move, int nodes, SeededRandom& random)
{
    RingAct other = move;
    other.node = static_cast<int>(random.below(quint64(nodes)));
    if (random.below(4) != 0)
        other.slots = anySlots(random);
    return other;
}

} // namespace

QString describe(const RingAct& act)
{
    return nodeName(act.node) + QLatin1Char(' ') + QLatin1String(nameOf(act.kind));
}

std::vector<RingAct> drawRingActs(int nodes, int spares, Duration within, SeededRandom& random)
{
    std::vector<RingAct> acts;
    for (int spare = 0; spare < spares; ++spare)
        acts.push_back({RingActKind::Join, random.between(0ns, within), nodes + spare, {}});
    const auto more = 1 + random.below(4);
    for (quint64 i = 0; i < more; ++i) {
        RingAct act;
        act.kind = static_cast<RingActKind>(1 + random.below(5));
        act.when = random.between(0ns, within);
        act.node = static_cast<int>(random.below(quint64(nodes + spares)));
        if (act.kind == RingActKind::Move)
            act.slots = anySlots(random);
        if (act.kind == RingActKind::Move && random.below(2) == 0)
            acts.push_back(atTheSameMoment(act, nodes + spares, random));
        acts.push_back(std::move(act));
    }
    std::stable_sort(acts.begin(), acts.end(),
                     [](const RingAct& a, const RingAct& b) { return a.when < b.when; });
    return acts;
}

std::vector<RingAct> drawLeavesTogether(int nodes, Duration within, SeededRandom& random)
{
    const RingAct one{.kind = RingActKind::Leave,
                      .when = random.between(0ns, within),
                      .node = static_cast<int>(random.below(quint64(nodes))),
                      .slots = {}};
    RingAct other = one;
    other.when += random.between(0ns, random.chance(0.5) ? 2ms : 200ms);
    other.node = (one.node + 1 + static_cast<int>(random.below(quint64(nodes - 1)))) % nodes;
    return {one, other};
}

RingActor::RingActor(VirtualCluster& cluster, const std::vector<RingAct>& acts, int leastNodes, Trace& trace,
                     std::function<void(int)> stopped)
    : m_cluster(cluster)
    , m_acts(acts)
    , m_leastNodes(static_cast<size_t>(leastNodes))
    , m_trace(trace)
    , m_stopped(std::move(stopped))
{}

void RingActor::begin()
{
    for (const RingAct& one : m_acts)
        m_cluster.queue().after(one.when, [this, &one] { act(one); });
}

// As far as the node knows. Another one may be leaving too.
bool RingActor::mayLeave(int node) const
{
    const std::vector<NodeId>& ring = m_cluster.node(node).status().rings().next().nodes();
    const NodeId id = nodeIdFor(m_cluster.configOf(node).name, 0);
    const auto staying = std::count_if(ring.begin(), ring.end(), [id](NodeId other) { return other != id; });
    return static_cast<size_t>(staying) >= m_leastNodes;
}

Result<void> RingActor::ask(const RingAct& act)
{
    Node& node = m_cluster.node(act.node);
    switch (act.kind) {
    case RingActKind::Leave:
    case RingActKind::Retire:
        if (!mayLeave(act.node))
            return failure(ErrorCode::Conflict, QStringLiteral("too few nodes would be left"));
        return node.ringChanges().leave();
    case RingActKind::Return:
        return node.ringChanges().join({});
    case RingActKind::Move:
        return node.ringChanges().move(act.slots);
    case RingActKind::Cancel:
        return node.ringChanges().cancel();
    case RingActKind::Join:
    case RingActKind::Set:
        break;
    }
    return {};
}

// Asks again, each time another node, until one accepts.
void RingActor::change(const Replication& replication, int node)
{
    const ReplicationWish wish{replication.replicas, replication.readQuorum, replication.writeQuorum};
    if (m_cluster.isUp(node) && m_cluster.node(node).ringChanges().changeSettings(wish)) {
        m_trace.line(
            m_cluster.queue(),
            QStringLiteral("RING %1 changes the cluster to %2").arg(nodeName(node), describe(replication)));
        return m_cluster.touched(node);
    }
    m_cluster.queue().after(
        200ms, [this, replication, next = (node + 1) % m_cluster.size()] { change(replication, next); });
}

void RingActor::act(const RingAct& act)
{
    if (act.kind == RingActKind::Set)
        return change(act.replication, act.node);
    const bool isJoin = act.kind == RingActKind::Join;
    if (isJoin == m_cluster.isUp(act.node) || isRetired(act.node))
        return; // the node already runs, or is down
    if (isJoin)
        m_cluster.start(act.node);
    const Result<void> done = ask(act);
    if (done && act.kind == RingActKind::Retire && m_retiring.insert(act.node).second)
        stopOnceLeft(act.node);
    else if (done)
        m_retiring.erase(act.node);
    m_trace.line(m_cluster.queue(), QStringLiteral("RING ") + describe(act) +
                                        (done ? QString() : QStringLiteral(": ") + done.error().message));
    m_cluster.touched(act.node);
}

// Both the node itself and the others must see it as LEFT.
bool RingActor::isSeenLeft(int node) const
{
    if (!m_cluster.isUp(node) || m_cluster.node(node).status().state() != MemberState::Left)
        return false;
    for (int i = 0; i < m_cluster.size(); ++i) {
        if (i == node || !m_cluster.isUp(i))
            continue;
        for (const MemberView& view : m_cluster.node(i).status().members().members) {
            if (view.member.name == nodeName(node) && view.member.state == MemberState::Left)
                return true;
        }
    }
    return false;
}

// Stops the node after it has left, unless the change is cancelled.
void RingActor::stopOnceLeft(int node)
{
    if (m_retiring.count(node) == 0)
        return;
    if (isSeenLeft(node) && !m_holdsStops) {
        m_trace.line(m_cluster.queue(),
                     QStringLiteral("RING %1 has left and is stopped").arg(nodeName(node)));
        m_retired.insert(node);
        m_cluster.crash(node);
        return m_stopped(node);
    }
    m_cluster.queue().after(std::chrono::milliseconds(100), [this, node] { stopOnceLeft(node); });
}

} // namespace ringmaster::sim
