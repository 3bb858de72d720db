// SPDX-License-Identifier: GPL-3.0-or-later
// Decides what a request means while the record has an unfinished job. The jobs that mend a cluster never
// wait for that one, because it may be unable to end without them.
#pragma once

#include "nodecore/admin/servers/jobs/managed_cluster.h"

namespace ringmaster {

// May replace the job's request, and sets ManagedCluster::isBesideUnfinished. Fails if the job must wait.
[[nodiscard]] Result<void> settleRequest(ManagedCluster& cluster);

} // namespace ringmaster
