// SPDX-License-Identifier: GPL-3.0-or-later
// Merges one ordinary key of a store that was set aside, if it has a counter, a set or a map.
#pragma once

#include "nodecore/server/host/stores/strict_merge.h"

#include <functional>

namespace ringmaster {

bool hasStates(const Replica::Received& saved);

// Skips the key if a restore has copied its value meanwhile. Calls done as mergeStrictKey() does.
void mergeStates(Node& node, const Replica::Received& saved,
                 const std::function<void(Result<KeyMerge>)>& done);

} // namespace ringmaster
