// SPDX-License-Identifier: GPL-3.0-or-later
// What the window knows of a cluster on servers at one moment. Plain values.
#pragma once

#include "nodecore/admin/servers/cluster_record.h"
#include "nodecore/admin/servers/server_status.h"
#include "ui/session/process_facts.h"

#include <QHash>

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

// A process that has run for longer than this and does not answer is no longer called "starting".
inline constexpr qint64 longestStartSeconds = 30;

// Returns the nodes whose server has been looked at, in the words of local processes. pending: by node, the
// acts that the servers have not confirmed yet.
QList<ProcessFacts> processesOn(const ServerFacts& facts, const ClusterSnapshot& snapshot,
                                const QHash<QString, NodeAct>& pending = {});

} // namespace ringmaster
