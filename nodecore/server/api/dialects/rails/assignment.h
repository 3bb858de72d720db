// SPDX-License-Identifier: GPL-3.0-or-later
// A write of a whole counter, set or map with a clock.
#pragma once

#include "nodecore/engine/request/client_request.h"

namespace ringmaster::rails {

bool isAssignment(const PutRequest& write);

// Dots replace only whole states. The result has a context too, which also removes from a later state what
// the clock has seen. If the value is the present one, the result changes only the TTL, and so undoes no
// concurrent removal. present: from a read of the key. REQUIRES: isAssignment(write)
PutRequest completeAssignment(PutRequest write, const SiblingSet& present);

} // namespace ringmaster::rails
