// SPDX-License-Identifier: GPL-3.0-or-later
// Checks that the calls for a counter, a set or a map on a strict key are linearizable (rule 16). It searches
// like history/linearizability.h, with a plain map as its model. A value with a TTL may vanish at any time.
#pragma once

#include "tests/sim/merging/merging_call.h"

#include <vector>

namespace ringmaster::sim {

// The search grows exponentially with the writes in doubt.
inline constexpr int mostWritesInDoubt = 6;

std::vector<Violation> checkOrder(const MergingCalls& calls);

} // namespace ringmaster::sim
