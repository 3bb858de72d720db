// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/repair/shared_slots.h"

#include "nodecore/engine/ring/held_slots.h"

namespace ringmaster {

namespace {

using Leaves = HashTree::Builder::Leaves;

class Ownership {
public:
    Ownership(NodeId peer, const PeerDirectory& peers)
        : m_ours(peers.rings(), peers.self())
        , m_theirs(peers.rings(), peer)
    {}
    bool isShared(Slot slot) { return m_ours.contains(slot) && m_theirs.contains(slot); }
    bool isOnlyTheirs(Slot slot) { return !m_ours.contains(slot) && m_theirs.contains(slot); }

private:
    HeldSlots m_ours;
    HeldSlots m_theirs;
};

SharedSlots summarise(const Store& store, Ownership ownership, Leaves leaves)
{
    HashTree::Builder tree(leaves, store.totals().objects);
    quint64 objects = 0;
    store.forEachSlot([&](Slot slot, const SlotSummary& held) {
        if (!ownership.isShared(slot))
            return;
        tree.add(slot, held.hash);
        objects += held.objects;
    });
    return {std::move(tree).finish(), objects};
}

std::vector<quint64> childrenOf(const std::vector<quint16>& parents, std::invocable<int> auto hashAt)
{
    std::vector<quint64> hashes;
    hashes.reserve(parents.size() * HashTree::fanOut);
    for (const quint16 parent : parents) {
        for (int child = 0; child < HashTree::fanOut; ++child)
            hashes.push_back(hashAt(parent * HashTree::fanOut + child));
    }
    return hashes;
}

} // namespace

SharedSlots slotsSharedWith(NodeId peer, const Store& store, const PeerDirectory& peers)
{
    return summarise(store, {peer, peers}, Leaves::Kept);
}

quint64 objectsSharedWith(NodeId peer, const Store& store, const PeerDirectory& peers)
{
    return summarise(store, {peer, peers}, Leaves::Omitted).objects;
}

std::vector<quint64> sharedHashesBelow(int level, const std::vector<quint16>& parents, NodeId peer,
                                       const Store& store, const PeerDirectory& peers)
{
    Ownership ownership(peer, peers);
    if (level + 1 < HashTree::leafLevel) {
        const HashTree tree = summarise(store, ownership, Leaves::Omitted).tree;
        return childrenOf(parents, [&](int index) { return tree.at(level + 1, index); });
    }
    return childrenOf(parents, [&](int index) {
        const Slot slot{static_cast<quint16>(index)};
        const SlotSummary held = store.slotSummary(slot);
        return held.objects > 0 && ownership.isShared(slot) ? held.hash : 0;
    });
}

std::vector<SlotHash> unownedSlotsOf(NodeId peer, const Store& store, const PeerDirectory& peers)
{
    Ownership ownership(peer, peers);
    std::vector<SlotHash> unowned;
    store.forEachSlot([&](Slot slot, const SlotSummary& held) {
        if (ownership.isOnlyTheirs(slot))
            unowned.emplace_back(slot, held.hash);
    });
    return unowned;
}

bool leadsCleanup(Slot slot, const PeerDirectory& peers)
{
    if (peers.ring().isEmpty())
        return false;
    for (const NodeId primary : peers.ring().preferenceList(slot)) {
        if (primary == peers.self() || peers.takesValues(primary))
            return primary == peers.self();
    }
    return false;
}

QByteArray ringDigestText(const RingView& rings)
{
    return QByteArray::number(rings.digest(), 16);
}

} // namespace ringmaster
