// SPDX-License-Identifier: GPL-3.0-or-later
// Gives nodes other addresses on their servers, as part of the job Start.
#pragma once

#include "nodecore/admin/servers/jobs/managed_cluster.h"

namespace ringmaster {

// Changes the record: a node gets the addresses that the request names, or those that its server has instead
// of the lost ones. Returns why a node that must move cannot, by node.
[[nodiscard]] Result<QMap<QString, QString>> moveToNewAddresses(ManagedCluster& cluster);

} // namespace ringmaster
