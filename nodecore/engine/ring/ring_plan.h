// SPDX-License-Identifier: GPL-3.0-or-later
// The data that a change of the ring moves: the difference between two rings.
#pragma once

#include "nodecore/engine/ring/hash_ring.h"

#include <functional>

namespace ringmaster {

// `to` becomes a replica of the range and can copy it from `from`, a replica before the change. This is a
// reachable node: one that gives the range up if there is one, otherwise the first of the preference list. If
// no replica can be reached, it is one that cannot. from == to if the ring was empty and there is nothing to
// copy.
struct RingMove {
    SlotRange range;
    NodeId from;
    NodeId to;
    friend bool operator==(const RingMove&, const RingMove&) = default;
};

// The node stops being a replica of the range.
struct RingLoss {
    SlotRange range;
    NodeId node;
    friend bool operator==(const RingLoss&, const RingLoss&) = default;
};

// The numbers of slots that a node owns and replicates before and after the change; 0 if it is not on the
// ring.
struct RingLoad {
    NodeId node;
    int primaryBefore = 0;
    int primaryAfter = 0;
    int replicaBefore = 0;
    int replicaAfter = 0;
    friend bool operator==(const RingLoad&, const RingLoad&) = default;
};

// Ranges are as long as possible but never wrap around: first <= last. Moves are sorted by (to, slot, from),
// losses by (node, slot), loads by node.
struct RingPlan {
    std::vector<RingMove> moves;
    std::vector<RingLoss> losses;
    std::vector<RingLoad> loads;

    qint64 slotsMoved() const; // a slot counts once per copy
};

// isReachable: which nodes can be copied from; empty: all.
RingPlan planRing(const HashRing& before, const HashRing& after,
                  const std::function<bool(NodeId)>& isReachable = {});

} // namespace ringmaster
