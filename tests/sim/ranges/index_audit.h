// SPDX-License-Identifier: GPL-3.0-or-later
// Checks the indexes of a cluster that has converged (rules 3, 8 and 11). Both functions run the cluster, and
// describe the first fault.
#pragma once

#include "tests/sim/ranges/range_clients.h"

#include <optional>
#include <vector>

namespace ringmaster::sim {

// Waits until the serving nodes have the same indexes, all complete, with exactly the rows of their live
// objects. Then adds an index for the stem unless one covers it, and reads a range. A node may be down.
std::optional<QString> auditIndexes(VirtualCluster& cluster, RangeClients& clients, const QByteArray& stem);

// Compares a range of each detail with reads of all keys of the run. REQUIRES: auditIndexes() has passed.
std::optional<QString> compareRangesWithReads(VirtualCluster& cluster, RangeClients& clients,
                                              const std::vector<QByteArray>& keys);

} // namespace ringmaster::sim
