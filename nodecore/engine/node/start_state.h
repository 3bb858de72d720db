// SPDX-License-Identifier: GPL-3.0-or-later
// Decides whether a node can start with a configuration on a store.
#pragma once

#include "nodecore/engine/membership/records/identity.h"
#include "nodecore/engine/node/node.h"

namespace ringmaster {

struct StartState {
    Remembered remembered;
    quint32 generation = 0;
    bool predatesSettings = false; // the folder is of a release in which each node had its own R and W
};

// Returns the N, R and W that the node was started with.
ReplicationWish wishOf(const NodeConfig& config);
// Returns true if the node, unless it knows a ring, founds a cluster after NodeConfig::foundsAfter.
bool delaysFounding(const NodeConfig& config);

// Writes nothing, so a running node can ask before it restarts. Completes the configuration with what the
// store remembers.
[[nodiscard]] Result<StartState> validateStart(NodeConfig& config, Store& store, Log& log);
// For a folder that predates settings. The cluster takes over the R and W of only one node, so the store
// notes that later starts must not fail on this node's options.
void noteOwnQuorums(const NodeConfig& config, Store& store);

} // namespace ringmaster
