// SPDX-License-Identifier: GPL-3.0-or-later
// The routes for the members' versions, for finalizing an upgrade and for restarting this node
// (resources/manual/clients/http-api.md).
#pragma once

#include "nodecore/server/host/upgrade/cluster_protocol.h"
#include "nodecore/server/host/upgrade/restart_hook.h"
#include "nodecore/server/http/routing/route.h"

namespace ringmaster {

// The references must outlive the routes.
struct UpgradePorts {
    ClusterProtocol& protocol;
    const NodeNames& names;
    quint64 process = 0; // see Hello::process
    RestartHook restart; // empty: restarts are refused
};

RouteFamily upgradeRoutes(const UpgradePorts& ports);

} // namespace ringmaster
