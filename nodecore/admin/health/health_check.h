// SPDX-License-Identifier: GPL-3.0-or-later
// The findings as a manager sees them: what the nodes report, and what only their servers or processes can
// tell. Asynchronous, on one thread.
#pragma once

#include "nodecore/admin/servers/cluster_record.h"
#include "nodecore/admin/servers/server_status.h"
#include "nodecore/client/node_client.h"
#include "nodecore/protocol/health/finding.h"

#include <QObject>

namespace ringmaster {

// What the caller knows besides the nodes' answers. All empty for a cluster that it has only connected to.
struct ManagerView {
    std::optional<ClusterRecord> record = {};  // of a cluster on servers
    QList<ServerStatus> servers = {};          // of that cluster
    QMap<QString, QStringList> leftovers = {}; // see runningLeftovers()
    bool holdsAuthority = false;
    bool isAuthoritySaved = false;
    QDateTime loginExpires = {};
    QList<ProcessStatus> localProcesses = {}; // of a cluster on this machine
};

// Asks the nodes, and always ends with a list: that no node answers is a finding too. earlier: the last list,
// whose findings keep their start. `done` does not run after the end of the client or of the context.
void checkHealth(NodeClient& client, const ManagerView& view, const QList<Finding>& earlier, QObject* context,
                 std::function<void(ClusterHealth)> done);

enum class Dismissal : std::uint8_t { Dismiss, Recall };
// Hides the findings with this code in the whole cluster, or shows them again.
void setDismissal(NodeClient& client, const QString& code, Dismissal wanted, QObject* context,
                  ClientCallback<QJsonObject> done);

} // namespace ringmaster
