// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "nodecore/admin/launch/local/node_process.h"
#include "nodecore/admin/servers/server_status.h"
#include "nodecore/client/node_client.h"

#include <QList>

namespace ringmaster::ctl {

// The word of "cluster status".
QString stateWordOf(ProcessState state);

bool takesNodeDown(NodeAct act);
// Says on standard error which requests fail without the node; nothing if the node does not answer. client:
// of that node. processes: those of its machine.
void warnIfQuorumEnds(NodeClient& client, const QString& node, const QList<ProcessStatus>& processes);

// Finds the running processes of the nodes, and waits up to 2 s until each has reported whether it serves.
void awaitNodeStates(const QList<NodeProcess*>& nodes);

} // namespace ringmaster::ctl
