// SPDX-License-Identifier: GPL-3.0-or-later
// Nodes that were replaced or retired while their server was away, and that start again when it returns.
// Pure.
#pragma once

#include "nodecore/admin/servers/server_findings.h"

namespace ringmaster {

// The servers that may hold such nodes. Some may have members too.
QStringList serversWithLeftovers(const ClusterRecord& record);
// True if the node is back on its former server, under whichever name of the server.
bool isInUseAgain(const ClusterRecord& record, const ServerFindings& found, const NodeRecord& place);
// The names of those that run, by server. A member elsewhere may have the same name.
QMap<QString, QStringList> runningLeftovers(const ClusterRecord& record,
                                            const QMap<QString, ServerFindings>& found);

} // namespace ringmaster
