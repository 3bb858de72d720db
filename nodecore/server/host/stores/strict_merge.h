// SPDX-License-Identifier: GPL-3.0-or-later
// Merges one key of a store that was set aside, if the key is strict in that store or in the cluster. Only a
// decision may write a strict key, and two of its values cannot become siblings.
#pragma once

#include "nodecore/engine/node/node.h"

#include <QString>

#include <functional>
#include <optional>

namespace ringmaster {

// Whose store was set aside. The version numbers of two clusters say nothing about each other.
enum class StoreOrigin : quint8 { ThisCluster, OtherCluster };

struct KeyMerge {
    // Nothing: the cluster has the value, or a later write; or the store has no value to lose.
    std::optional<QString> whySkipped = {};
    bool isDisputed = false; // skipped because the key has another value
};

// Writes the saved value if the key is strict and has none. Calls done once, on the node's thread; with an
// error if the cluster cannot decide now. The node must outlive the call.
void mergeStrictKey(Node& node, const ReceivedSet& saved, StoreOrigin origin,
                    std::function<void(Result<KeyMerge>)> done);

} // namespace ringmaster
