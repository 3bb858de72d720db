// SPDX-License-Identifier: GPL-3.0-or-later
// The job Replace. If one member is down and the ring can change, a node with a new name takes over its
// tokens. In all other cases the nodes keep their names: see refill_steps.h.
#pragma once

#include "nodecore/admin/servers/jobs/managed_cluster.h"

namespace ringmaster {

[[nodiscard]] Result<void> planReplacement(ManagedCluster& cluster);

} // namespace ringmaster
