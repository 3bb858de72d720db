// SPDX-License-Identifier: GPL-3.0-or-later
// The job Maintain. In its turn a server stops its nodes, runs the user's command, reboots, and starts its
// nodes. The record says whose turn it is, so the members expect that absence. The server itself keeps how
// far its turn has come (scripts/maintenance.sh), so a job that is continued repeats neither command nor
// reboot.
#pragma once

#include "nodecore/admin/servers/jobs/managed_cluster.h"

namespace ringmaster {

[[nodiscard]] Result<void> planMaintenance(ManagedCluster& cluster);

} // namespace ringmaster
