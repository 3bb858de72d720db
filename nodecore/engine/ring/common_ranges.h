// SPDX-License-Identifier: GPL-3.0-or-later
// Ranges of slots with the same replicas, in one ring or in two. There are far fewer of them than slots.
#pragma once

#include "nodecore/engine/ring/hash_ring.h"

namespace ringmaster {

// Returns the slots in which either ring has a token, ascending. Between two of them neither preference list
// changes.
std::vector<Slot> tokenSlots(const HashRing& a, const HashRing& b);

// Returns all slots, from 0 to the last, divided at tokenSlots(). All slots of a range have the same
// preference list in a, and the same one in b. No range wraps around.
std::vector<SlotRange> commonRanges(const HashRing& a, const HashRing& b);
// The same for one ring.
std::vector<SlotRange> replicaRanges(const HashRing& ring);

} // namespace ringmaster
