// SPDX-License-Identifier: GPL-3.0-or-later
// Looks through the objects of one store, a bounded stretch with each call. So a page may be empty and not
// the last.
#pragma once

#include "nodecore/engine/node/node_view.h"
#include "nodecore/engine/ring/hash_ring.h"
#include "nodecore/engine/storage/replica.h"

namespace ringmaster {

// Returns the replica's own durable set, which hides what has expired by this node's clock.
[[nodiscard]] Result<SiblingSet> shownCopy(Replica& replica, const Key& key);

// Returns the slot of each reserved key that this store holds. The counts of keys leave these out.
std::vector<Slot> slotsOfHeldReservedKeys(Store& store, const Replica& replica);

// Keys with more than one sibling that has not expired at `now`. limit: 1 and up.
PrefixScan scanForConflicts(const ObjectCursor& from);
PageOfConflicts findConflicts(const ObjectPage& page, int limit, WallTime now);

// Objects with a value whose primaries include self.
struct OwnObjects {
    Replica& replica;
    const HashRing& ring;
    NodeId self;
};
PrefixScan scanForOwnObjects(const ObjectCursor& from);
OwnObjectsPage listOwnObjects(const OwnObjects& own, const ObjectPage& page);

} // namespace ringmaster
