// SPDX-License-Identifier: GPL-3.0-or-later
// What the window knows of a cluster on servers at one moment. Plain values.
#pragma once

#include "nodecore/admin/servers/cluster_record.h"
#include "nodecore/admin/servers/server_status.h"

namespace ringmaster {

struct ServerFacts {
    ClusterRecord record;
    QList<ServerStatus> servers;
    bool holdsAuthority = false;

    // Return null if there is none, or if the server has not reported the node.
    const ServerStatus* server(const QString& name) const;
    const ProcessStatus* process(const QString& node) const;
    // Each server has answered, or has failed to.
    bool areAllSeen() const;
    bool isAnyAlive() const;
};

} // namespace ringmaster
