// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps the merge of a store that was set aside from counting an increment twice, or from dropping one.
#pragma once

#include "nodecore/server/host/stores/strict_merge.h"

#include <functional>
#include <optional>

namespace ringmaster {

// Compares a saved counter or map with the key's replicas. Calls done once: with nothing if the set is to be
// merged, otherwise with the outcome for the key. The node must outlive the call.
void checkCounters(Node& node, const Key& key, SiblingSet saved,
                   std::function<void(std::optional<KeyMerge>)> done);

} // namespace ringmaster
