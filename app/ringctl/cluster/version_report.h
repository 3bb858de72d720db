// SPDX-License-Identifier: GPL-3.0-or-later
// The builds and peer protocols of a cluster, for "ringctl status" and "ringctl cluster finalize".
#pragma once

#include "app/ringctl/cluster/node_stats.h"
#include "nodecore/client/client_json.h"

namespace ringmaster::ctl {

// The error is "absent" if the node runs a ringnode that does not report versions.
ClientResult<ClusterVersions> versionsOf(NodeClient& client);

// Returns the builds by node name. Nodes of version 0.1.0 report no build, and are left out.
QMap<QString, QString> buildsOf(const StatsByNode& stats);

// The protocols that the member accepts: "7-8", "8", or "?" if they are unknown.
QString protocolsText(const std::optional<ClusterVersions>& versions, const QString& member);
// What remains to do; empty if there is nothing to finalize.
QString upgradeText(const ClusterVersions& versions);
// Adds the member's protocols to its object, if they are known.
void addProtocols(QJsonObject& to, const std::optional<ClusterVersions>& versions, const QString& member);

} // namespace ringmaster::ctl
