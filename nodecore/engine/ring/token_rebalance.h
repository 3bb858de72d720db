// SPDX-License-Identifier: GPL-3.0-or-later
// Plans which members take additional tokens so that the load is even.
//
// A member that owns too little takes tokens in the ranges of members that own too much, like a joining node.
// No other member moves. So the moves can be made one by one in any order: no slot moves twice, and each move
// makes the load more even.
#pragma once

#include "nodecore/base/env/random.h"
#include "nodecore/engine/ring/hash_ring.h"

#include <functional>

namespace ringmaster {

// A load is even if it differs from the node's share by at most this fraction.
inline constexpr double evenWithin = 0.03;

// Returns the members that have to move, each with all its tokens after the move; none if the load is even.
// Only owned slots determine who moves; replica loads decide between equally good tokens. Drops useless
// tokens, whose next token belongs to the same node. isOver is called every few milliseconds; if it returns
// true, the search ends and its result must not be used.
std::vector<RingMember> rebalanceTokens(std::vector<RingMember> members, int replicas, Random& random,
                                        const std::function<bool()>& isOver = {});

} // namespace ringmaster
