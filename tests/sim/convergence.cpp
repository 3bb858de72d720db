// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/convergence.h"

#include "nodecore/engine/membership/table/member.h"
#include "tests/sim/copies.h"
#include "tests/sim/scenario.h"
#include "tests/sim/trace.h"

#include <algorithm>

namespace ringmaster::sim {

namespace {

// Any running node: all must have the same view.
Node& witness(VirtualCluster& cluster)
{
    int i = 0;
    while (!cluster.isUp(i))
        ++i;
    return cluster.node(i);
}

std::vector<int> primariesOf(VirtualCluster& cluster, Slot slot)
{
    const std::vector<NodeId>& primaries = witness(cluster).status().ring().preferenceList(slot);
    std::vector<int> indices;
    for (int i = 0; i < cluster.size(); ++i) {
        if (std::find(primaries.begin(), primaries.end(), nodeIdOf(i)) != primaries.end())
            indices.push_back(i);
    }
    return indices;
}

// True if the node has tokens and must therefore serve.
bool isOnTheRing(VirtualCluster& cluster, int i)
{
    const std::vector<NodeId>& nodes = witness(cluster).status().ring().nodes();
    return std::find(nodes.begin(), nodes.end(), nodeIdOf(i)) != nodes.end();
}

// In the end exactly the REMOVED members are down.
std::optional<QString> membersApart(VirtualCluster& cluster, int i, std::optional<int> spared)
{
    for (const MemberView& view : cluster.node(i).status().members().members) {
        int other = 0;
        while (nodeName(other) != view.member.name)
            ++other;
        if (other == spared)
            continue;
        // A node that has left and holds no data may be stopped.
        if (view.member.state == MemberState::Left && !cluster.isUp(other))
            continue;
        const bool isRemoved = view.member.state == MemberState::Removed;
        if (isRemoved == cluster.isUp(other))
            return QStringLiteral("%1 %2, and for %3 it is %4")
                .arg(view.member.name, isRemoved ? QStringLiteral("runs") : QStringLiteral("does not run"),
                     nodeName(i), nameOf(view.member.state));
        if (!isRemoved && view.member.isUnfilled)
            return QStringLiteral("%1 is still being refilled, according to %2")
                .arg(view.member.name, nodeName(i));
        // Two nodes that have left need no link.
        const bool haveLeft =
            view.member.state == MemberState::Left && cluster.node(i).status().state() == MemberState::Left;
        if (!isRemoved && !haveLeft && !view.reachable)
            return QStringLiteral("%1 does not reach %2").arg(nodeName(i), view.member.name);
    }
    return std::nullopt;
}

// The members whose tokens are still changing: "n2 is LEAVING, n5 is READY".
QString changesSeenBy(VirtualCluster& cluster, int i)
{
    QStringList changes;
    for (const MemberView& view : cluster.node(i).status().members().members) {
        if (view.member.target)
            changes << QStringLiteral("%1 is %2").arg(view.member.name, nameOf(view.member.state));
    }
    return changes.join(QStringLiteral(", "));
}

// True if the disk was restored to a state before its node left the ring: no member accepts that data.
bool hasOldDisk(VirtualCluster& cluster, int i, std::optional<int> putBack)
{
    return i == putBack && cluster.node(i).status().state() == MemberState::Left;
}

// A member in state LEFT holds no data; a leaving member reaches this state when all others are up.
std::optional<QString> departureApart(VirtualCluster& cluster, int i, std::optional<int> spared,
                                      std::optional<int> putBack)
{
    const MemberState state = cluster.node(i).status().state();
    const quint64 objects = cluster.disk(i).store().totals().objects;
    if (state == MemberState::Left && objects > 0 && !hasOldDisk(cluster, i, putBack))
        return QStringLiteral("%1 is LEFT and holds %2 objects").arg(nodeName(i)).arg(objects);
    if (state == MemberState::Leaving && !spared)
        return QStringLiteral("%1 is leaving and still holds %2 objects").arg(nodeName(i)).arg(objects);
    return std::nullopt;
}

std::optional<QString> nodeApart(VirtualCluster& cluster, int i, std::optional<int> spared,
                                 std::optional<int> putBack)
{
    if (isOnTheRing(cluster, i) && !cluster.node(i).status().isServing())
        return QStringLiteral("%1 does not serve").arg(nodeName(i));
    const RingView& rings = cluster.node(i).status().rings();
    if (rings.digest() != witness(cluster).status().rings().digest())
        return QStringLiteral("%1 sees another ring, of %2 nodes")
            .arg(nodeName(i))
            .arg(rings.current().nodes().size());
    if (rings.isChanging())
        return QStringLiteral("%1 sees a change in progress: %2").arg(nodeName(i), changesSeenBy(cluster, i));
    if (std::optional<QString> apart = membersApart(cluster, i, spared))
        return apart;
    if (std::optional<QString> apart = departureApart(cluster, i, spared, putBack))
        return apart;
    for (const HintsView& owed : cluster.node(i).status().stats().hintsOwed) {
        if (!spared || owed.owner != nodeIdOf(*spared))
            return QStringLiteral("%1 keeps %2 hints").arg(nodeName(i)).arg(owed.hints);
    }
    if (!spared && !cluster.disk(i).durableSide(SideTable::Hints).empty())
        return QStringLiteral("%1 has hints on its disk that are not in memory").arg(nodeName(i));
    return std::nullopt;
}

std::optional<QString> keyApart(VirtualCluster& cluster, const Key& key, std::optional<int> spared,
                                std::optional<int> putBack)
{
    const Slot slot = slotOf(Partitioner::Md5, key);
    std::vector<int> primaries = primariesOf(cluster, slot);
    primaries.erase(std::remove(primaries.begin(), primaries.end(), spared.value_or(-1)), primaries.end());
    for (int i = 0; i < cluster.size(); ++i) {
        const bool isPrimary = std::find(primaries.begin(), primaries.end(), i) != primaries.end();
        if (!isPrimary && cluster.isUp(i) && !hasOldDisk(cluster, i, putBack) &&
            cluster.disk(i).store().durableObject(slot, key)->has_value())
            return QStringLiteral("%1 still holds %2, which it does not own")
                .arg(nodeName(i), QString::fromUtf8(key.bytes()));
    }
    const int first = primaries.front();
    for (const int other : primaries) {
        const QString what =
            QStringLiteral("%1 and %2 differ in the %3 of %4")
                .arg(nodeName(first), nodeName(other), QStringLiteral("%1"), QString::fromUtf8(key.bytes()));
        if (cluster.disk(first).store().durableObject(slot, key) !=
            cluster.disk(other).store().durableObject(slot, key))
            return what.arg(QStringLiteral("versions"));
        const SlotSummary ours = cluster.disk(first).store().slotSummary(slot);
        const SlotSummary theirs = cluster.disk(other).store().slotSummary(slot);
        if (ours.hash != theirs.hash || ours.objects != theirs.objects || ours.live != theirs.live)
            return what.arg(QStringLiteral("slot's hash"));
    }
    return std::nullopt;
}

} // namespace

std::vector<int> servingNodes(VirtualCluster& cluster)
{
    std::vector<int> nodes;
    for (int node = 0; node < cluster.size(); ++node) {
        if (cluster.isUp(node) && cluster.node(node).status().isServing())
            nodes.push_back(node);
    }
    return nodes;
}

std::optional<QString> findDivergence(VirtualCluster& cluster, const std::vector<QByteArray>& keys,
                                      std::optional<int> spared, std::optional<int> putBack)
{
    for (int i = 0; i < cluster.size(); ++i) {
        std::optional<QString> apart =
            cluster.isUp(i) ? nodeApart(cluster, i, spared, putBack) : std::nullopt;
        if (apart)
            return apart;
    }
    for (const QByteArray& key : keys) {
        if (std::optional<QString> apart = keyApart(cluster, keyOf(key), spared, putBack))
            return apart;
    }
    return std::nullopt;
}

Duration timeToTransferAll(VirtualCluster& cluster, const std::vector<QByteArray>& keys,
                           qint64 bytesPerSecond)
{
    if (bytesPerSecond == 0)
        return {};
    qint64 bytes = 0;
    for (const int node : servingNodes(cluster)) {
        for (const QByteArray& name : keys) {
            const Key key = keyOf(name);
            const auto stored = cluster.disk(node).store().durableObject(slotOf(Partitioner::Md5, key), key);
            bytes += stored.value_or(std::nullopt).value_or(QByteArray()).size();
        }
    }
    return std::chrono::seconds(bytes / bytesPerSecond);
}

std::optional<QString> anyMissingReplicas(VirtualCluster& cluster)
{
    const HashRing& ring = witness(cluster).status().ring();
    if (ring.nodes().size() >= static_cast<size_t>(ring.replicas()))
        return std::nullopt;
    return QStringLiteral("only %1 nodes are left on the ring, for N=%2")
        .arg(ring.nodes().size())
        .arg(ring.replicas());
}

std::optional<QString> anyTombstone(VirtualCluster& cluster, const std::vector<QByteArray>& keys)
{
    for (int i = 0; i < cluster.size(); ++i) {
        const SlotSummary held = cluster.disk(i).store().totals();
        // findDivergence() allows data on a LEFT node only if its disk was restored.
        if (!cluster.isUp(i) || held.objects == held.live ||
            cluster.node(i).status().state() == MemberState::Left)
            continue;
        for (const QByteArray& bytes : keys) {
            const Key key = keyOf(bytes);
            const auto object = cluster.disk(i).store().durableObject(slotOf(Partitioner::Md5, key), key);
            const std::optional<SiblingSet> set = object && *object ? readSet(key, **object) : std::nullopt;
            if (set && !set->isEmpty() && !set->hasValue())
                return QStringLiteral("%1 still holds the tombstone of %2. Its last check: %3")
                    .arg(nodeName(i), QString::fromUtf8(bytes),
                         cluster.node(i).status().stats().reaper.waitsFor);
        }
    }
    return std::nullopt;
}

std::optional<QString> anyShortLivedValue(VirtualCluster& cluster, const std::vector<QByteArray>& keys,
                                          const History& history)
{
    for (const QByteArray& bytes : keys) {
        const Key key = keyOf(bytes);
        const Slot slot = slotOf(Partitioner::Md5, key);
        for (const int i : primariesOf(cluster, slot)) {
            const auto object = cluster.disk(i).store().durableObject(slot, key);
            const std::optional<SiblingSet> set = object && *object ? readSet(key, **object) : std::nullopt;
            std::map<ActorId, QByteArray> oldestValues;
            for (const Sibling& sibling : set ? set->allSiblings() : std::vector<Sibling>()) {
                if (!sibling.tombstone)
                    oldestValues[sibling.dot.actor] = sibling.value;
            }
            for (const auto& [actor, value] : oldestValues) {
                const std::optional<OpId> writer = history.writerOf(bytes, value);
                const Duration ttl = writer ? history.at(*writer).ttl : Duration{0};
                if (ttl > Duration{0} && ttl <= longestShortTtl)
                    return QStringLiteral("%1 still holds the value of %2")
                        .arg(nodeName(i), describe(history.at(*writer)));
            }
        }
    }
    return std::nullopt;
}

} // namespace ringmaster::sim
