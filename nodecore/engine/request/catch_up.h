// SPDX-License-Identifier: GPL-3.0-or-later
// A write can remove from a counter, a set or a map only what the minting replica holds. So the coordinator
// sometimes reads the key first, and merges the result into its own copy.
#pragma once

#include "nodecore/engine/request/operation.h"

namespace ringmaster {

enum class CatchUp : quint8 {
    Needless,
    Wanted,   // the write goes on if the read fails
    Required, // the write would leave something that it has to remove
};
CatchUp catchUpFor(const OperationPorts& ports, const PutRequest& write);

// Calls done when this node holds the set: in its replica, or else in a hint.
void catchUpWith(const OperationPorts& ports, const Key& key, const SiblingSet& read,
                 const Store::WriteDone& done);
RequestFailure notCaughtUp(const Error& why);

} // namespace ringmaster
