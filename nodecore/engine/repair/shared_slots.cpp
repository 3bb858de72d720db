// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/repair/shared_slots.h"

#include <set>

namespace ringmaster {

SharedSlots slotsSharedWith(NodeId peer, const Store& store, const PeerDirectory& peers)
{
    const RingView& rings = peers.rings();
    std::vector<HashTree::Leaf> leaves;
    quint64 objects = 0;
    store.forEachSlot([&](Slot slot, const SlotSummary& held) {
        if (!rings.holds(peers.self(), slot) || !rings.holds(peer, slot))
            return;
        leaves.emplace_back(slot, held.hash);
        objects += held.objects;
    });
    return {HashTree(leaves), objects};
}

HashTree sharedTreeBelow(const std::vector<quint16>& parents, NodeId peer, const Store& store,
                         const PeerDirectory& peers)
{
    const RingView& rings = peers.rings();
    std::vector<HashTree::Leaf> leaves;
    for (const quint16 parent : std::set(parents.begin(), parents.end())) {
        for (int child = 0; child < HashTree::fanOut; ++child) {
            const Slot slot{static_cast<quint16>(parent * HashTree::fanOut + child)};
            const SlotSummary held = store.slotSummary(slot);
            if (held.objects > 0 && rings.holds(peers.self(), slot) && rings.holds(peer, slot))
                leaves.emplace_back(slot, held.hash);
        }
    }
    return HashTree(leaves);
}

std::vector<SlotHash> unownedSlotsOf(NodeId peer, const Store& store, const PeerDirectory& peers)
{
    const RingView& rings = peers.rings();
    std::vector<SlotHash> unowned;
    store.forEachSlot([&](Slot slot, const SlotSummary& held) {
        if (!rings.holds(peers.self(), slot) && rings.holds(peer, slot))
            unowned.emplace_back(slot, held.hash);
    });
    return unowned;
}

QByteArray ringDigestText(const RingView& rings)
{
    return QByteArray::number(rings.digest(), 16);
}

} // namespace ringmaster
