// SPDX-License-Identifier: GPL-3.0-or-later
// The command line of a node on a server, and which of its options an operator may set.
#pragma once

#include "nodecore/admin/servers/cluster_record.h"

namespace ringmaster {

// Refuses names that are no option's, and options that the cluster's manager sets itself. Whether ringnode
// accepts the rest, "ringnode --check" says.
[[nodiscard]] Result<void> checkSettings(const JobRequest& request);
NodeSettings changedSettings(NodeSettings settings, const JobRequest& request);

// service: "redis" or "avro". Returns 0 if the node does not offer it.
int servicePortOf(const NodeRecord& node, const QString& service);
// The ports for clients and peers, and those of the services.
QList<int> portsOf(const NodeRecord& node);

QStringList argumentsOf(const ClusterRecord& record, const NodeRecord& node);
// Changes with the node's build and settings. The server notes it at each start, so a job can tell whether a
// process must restart.
QString generationOf(const NodeRecord& node);

} // namespace ringmaster
