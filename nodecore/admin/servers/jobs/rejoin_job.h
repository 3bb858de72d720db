// SPDX-License-Identifier: GPL-3.0-or-later
// The job Rejoin: starts nodes once with an option for a store that they refuse.
#pragma once

#include "nodecore/admin/servers/jobs/managed_cluster.h"

namespace ringmaster {

[[nodiscard]] Result<void> planRejoin(ManagedCluster& cluster);

} // namespace ringmaster
