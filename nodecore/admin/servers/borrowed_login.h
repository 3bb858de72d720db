// SPDX-License-Identifier: GPL-3.0-or-later
// A machine without the authority's key signs in with the certificate of a node: whoever has ssh to a server
// has its node's key, which counts as an administrator's. That login ends when the node retires, or when the
// certificate or the authority is replaced. Calls block.
#pragma once

#include "nodecore/admin/servers/node_routes.h"
#include "nodecore/admin/servers/server_agent.h"

namespace ringmaster {

// Takes the certificate of a node on the server, if the cluster accepts one. found: what the server has told.
[[nodiscard]] Result<void> borrowLogin(ServerShell& shell, const QString& folder, ClusterRecord record,
                                       const ServerFindings& found, const std::stop_token& stop = {});
// The same, but only if this machine lacks the authority's key, and the record shows that its login has
// ended.
void mendLogin(ServerShell& shell, const QString& folder, const ClusterRecord& record,
               const ServerFindings& found, const std::stop_token& stop = {});

// Like openRoutes(). If the nodes refuse the login or have a later record, takes the newest record and, if
// need be, another login from the servers.
[[nodiscard]] Result<OpenRoutes> openRoutesWithLogin(ServerShell& shell, const QString& folder,
                                                     ClusterRecord record);

} // namespace ringmaster
