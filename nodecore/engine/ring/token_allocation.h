// SPDX-License-Identifier: GPL-3.0-or-later
// Chooses a node's tokens so that the load is even.
#pragma once

#include "nodecore/base/env/random.h"
#include "nodecore/engine/ring/hash_ring.h"

namespace ringmaster {

// Chooses `count` tokens for a joiner, fewer if there are not enough slots. If the joiner is already among
// the members and owns less than its share, chooses `count` additional tokens.
//
// The joiner gets its fair share by capacity. It takes slots from the nodes that exceed their shares most, by
// dividing their ranges at suitable points, so only the necessary data moves. On an empty ring the tokens are
// spread evenly. Never returns a token that is in use.
std::vector<Slot> allocateTokens(const std::vector<RingMember>& members, const RingMember& joiner, int count,
                                 int replicas, Random& random);

} // namespace ringmaster
