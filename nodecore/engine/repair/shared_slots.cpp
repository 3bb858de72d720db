// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/repair/shared_slots.h"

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
