// SPDX-License-Identifier: GPL-3.0-or-later
// Decides from a server's findings whether it can take new nodes. Pure. Each function returns the problem
// with the server's name and the remedy; empty if there is none.
#pragma once

#include "nodecore/admin/servers/server_findings.h"

namespace ringmaster {

// For the store's first files, and for the reserve with which it takes deletes on a full disk.
inline constexpr qint64 leastBytesForNode = 200'000'000;
inline constexpr qint64 mostClockDifferenceSeconds = 10;

// The system, its tools and the folder. clusterId: of the cluster that the server is to hold.
QString problemOfServer(const ServerFindings& server, const QString& clusterId);
QString problemOfSpace(const ServerFindings& server, qint64 neededBytes);
QString problemOfPorts(const ServerFindings& server, const QString& address, const QList<int>& ports);
// Names the servers whose clocks differ from most others'.
QStringList problemsOfClocks(const QList<ServerFindings>& servers);

// Says that keys have two replicas on one server, if there are fewer servers than replicas.
QString problemOfSharedServers(const QList<NodeRecord>& nodes, int replicas);

// endpoint: "tcp:192.0.2.1:7101", which `from` cannot reach.
QString problemOfLink(const QStringList& from, const ServerFindings& to, const QString& endpoint);

} // namespace ringmaster
