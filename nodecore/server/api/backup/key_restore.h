// SPDX-License-Identifier: GPL-3.0-or-later
// Restores one key: reads all its replicas, and makes the writes that planRestore() asks for.
#pragma once

#include "nodecore/engine/node/services.h"
#include "nodecore/engine/storage/restore/restore_plan.h"

namespace ringmaster {

struct RestorePorts {
    KeyService& keys;
    const NodeHealth& node;
    std::function<void(qsizetype bytes)> foundValue = [](qsizetype) {
    }; // is told the size of each value that a key has now
};

// Calls done once, on the node's thread. After Written and Unchanged, W primaries hold the key's versions.
// After an error some of them may be written; calling again continues there, and writes none twice. TooLarge
// and Conflict mean that the cluster's limits do not allow the key, and Damaged that a replica's copy is
// damaged. All other errors may pass.
// REQUIRES: saved.hasValue()
void restoreKey(const RestorePorts& ports, const Key& key, SiblingSet saved, RestoreRules rules,
                std::function<void(Result<RestoreOutcome>)> done);

} // namespace ringmaster
