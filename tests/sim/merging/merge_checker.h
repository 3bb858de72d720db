// SPDX-License-Identifier: GPL-3.0-or-later
// Checks the answers for a counter, a set or a map on an ordinary key (rules 1, 2, 4 and 13).
//
// Each add, value of a field and increment is a contribution. An answer must show the contributions that it
// has to know of, unless a removal may have seen them. It must show none that was refused, or that was seen
// by a removal of which it has to know. An answer has to know of what its quorum promises, and of what its
// own context claims.
#pragma once

#include "tests/sim/merging/merging_call.h"

#include <vector>

namespace ringmaster::sim {

std::vector<Violation> checkMerges(const MergingCalls& calls, const Promises& promises);

} // namespace ringmaster::sim
