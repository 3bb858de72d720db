// SPDX-License-Identifier: GPL-3.0-or-later
// Builds the cluster of a scenario.
#pragma once

#include "tests/sim/scenario.h"

namespace ringmaster::sim {

VirtualClusterConfig clusterFor(const Scenario& scenario);
// Starts the first nodes, and prepares those that come later. Returns false if the cluster does not form.
[[nodiscard]] bool buildCluster(VirtualCluster& cluster, const Scenario& scenario);
// Passes the messages and log lines to the trace.
void followCluster(VirtualCluster& cluster, Trace& trace);
// The number of nodes that must stay on the ring: N, and one more if a member may be removed.
int leastNodes(const Scenario& scenario);
// Flips one bit of a value, if the message has one.
void rotValue(QByteArray& message, SeededRandom& random);

} // namespace ringmaster::sim
