// SPDX-License-Identifier: GPL-3.0-or-later
// Lets this process reach the nodes of a cluster on servers: directly where that works, otherwise through
// ssh. Calls block.
#pragma once

#include "nodecore/admin/servers/cluster_record.h"
#include "nodecore/admin/servers/server_shell.h"
#include "nodecore/io/httpclient/credentials.h"

namespace ringmaster {

// True if a node of this cluster's authority accepts a connection at the node's address within half a second.
bool isReachedDirectly(const NodeRecord& node);

enum class NodeRoute { Direct, Tunnel };
// Logs in only if it must.
[[nodiscard]] Result<NodeRoute> openRoute(ServerShell& shell, const ClusterRecord& record,
                                          const NodeRecord& node, std::stop_token stop);

struct OpenRoutes {
    QList<QUrl> urls;     // that may answer
    QStringList problems; // of logins that have failed
};
// For a program that only asks the nodes: logs in nowhere if some node is reached directly. Fails if no
// server is reached.
[[nodiscard]] Result<OpenRoutes> openRoutes(ServerShell& shell, const ClusterRecord& record,
                                            const CredentialFiles& login);

} // namespace ringmaster
