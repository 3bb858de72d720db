// SPDX-License-Identifier: GPL-3.0-or-later
// The job Mend: makes everything on a server anew from the record, except the nodes' data.
#pragma once

#include "nodecore/admin/servers/jobs/managed_cluster.h"

namespace ringmaster {

// A locked folder hides its content. So the first steps restore the modes, and then plan the others.
[[nodiscard]] Result<void> planMending(ManagedCluster& cluster);

} // namespace ringmaster
