// SPDX-License-Identifier: GPL-3.0-or-later
// Selects the slots that matter in a round with one peer. Pure, apart from reading the store's slot
// summaries.
#pragma once

#include "nodecore/engine/ring/peer_directory.h"
#include "nodecore/engine/storage/hash_tree.h"
#include "nodecore/engine/storage/store.h"

namespace ringmaster {

using SlotHash = std::pair<Slot, quint64>;

// The slots that both nodes replicate.
struct SharedSlots {
    HashTree tree;
    quint64 objects = 0; // that this node holds
};
SharedSlots slotsSharedWith(NodeId peer, const Store& store, const PeerDirectory& peers);
// Only the number of objects.
quint64 objectsSharedWith(NodeId peer, const Store& store, const PeerDirectory& peers);
// Only the hashes of the children of these nodes on one level of the tree, HashTree::fanOut for each.
std::vector<quint64> sharedHashesBelow(int level, const std::vector<quint16>& parents, NodeId peer,
                                       const Store& store, const PeerDirectory& peers);

// Slots that this node holds without being a replica, and of which peer is an owner; with their hashes.
std::vector<SlotHash> unownedSlotsOf(NodeId peer, const Store& store, const PeerDirectory& peers);

// True if this node leads expiry and reaping in the slot. The first primary does. A full disk lacks some
// values and tombstones, so the primary after it leads too.
bool leadsCleanup(Slot slot, const PeerDirectory& peers);

// The digest of the rings in the form that nodes compare.
QByteArray ringDigestText(const RingView& rings);

} // namespace ringmaster
