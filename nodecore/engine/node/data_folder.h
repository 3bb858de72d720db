// SPDX-License-Identifier: GPL-3.0-or-later
// What happens to a data folder between two lives of a node, after Node::storeVerdict() has ended the first.
// `ringnode` and the simulator both use this.
#pragma once

#include "nodecore/engine/membership/records/identity.h"

namespace ringmaster {

struct NodeConfig;

// Returns the first contents of the store that replaces this one; never any data. The successor of an
// outdated store is the same member with an empty disk. That of a claimed store only knows where to join.
WriteBatch successorOf(const Remembered& old, Random& random);

// Says what has happened to a claimed store, and what an operator can do.
Error claimedStoreError(const StoreStanding& standing, const QString& nodeName);

// Returns claimedStoreError() if the store is claimed by another cluster. Lets the successor of such a store
// join that cluster, so that it does not found another one.
[[nodiscard]] Result<void> applyClaim(const Remembered& remembered, NodeConfig& config);

} // namespace ringmaster
