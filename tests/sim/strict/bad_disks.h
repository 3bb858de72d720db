// SPDX-License-Identifier: GPL-3.0-or-later
// Puts a converged cluster on bad disks, and checks that strict keys still do what is promised there. Both
// functions run the cluster, restore its disks, and return what has not worked.
#pragma once

#include "tests/sim/strict/strict_ledger.h"

#include <optional>

namespace ringmaster::sim {

// All disks take more than a second for a sync. A lone write must end, and so must its rounds.
std::optional<QString> writeOnSlowDisks(VirtualCluster& cluster, const Scenario& scenario,
                                        SeededRandom& random);

// All disks fill during writes, and nodes restart. Each acknowledged key must be listed, backed up, read and
// deleted.
std::optional<QString> emptyFullDisks(VirtualCluster& cluster, const Scenario& scenario, StrictLedger& ledger,
                                      SeededRandom& random);

} // namespace ringmaster::sim
