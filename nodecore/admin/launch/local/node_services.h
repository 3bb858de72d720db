// SPDX-License-Identifier: GPL-3.0-or-later
// The Redis port and the change log of a local cluster's nodes. cluster.json says what a node gets at its
// next start; a running node keeps what it was started with.
#pragma once

#include "nodecore/admin/launch/local/cluster_file.h"

namespace ringmaster {

struct NodeServices {
    QString redisAddress; // empty: no Redis port
    QString changeLog;    // its size, such as "64M"; empty: no log
    friend bool operator==(const NodeServices&, const NodeServices&) = default;
};

// Fields without a value remain unchanged.
struct ServicesRequest {
    std::optional<bool> hasRedis = {};
    std::optional<QString> changeLog = {}; // a size that ringnode accepts; empty or "0": no log
};

struct NodeServicesState {
    QString node;
    NodeServices wanted;
    std::optional<NodeServices> running; // nothing: the node does not run

    bool needsRestart() const { return running && *running != wanted; }
};

// arguments: of ringnode.
NodeServices servicesIn(const QStringList& arguments);
QStringList withServices(QStringList arguments, const NodeServices& services);

// Gives a free Redis port to each node that has none. Fails with Unavailable if there are too few.
[[nodiscard]] Result<ClusterFile> withRedisPorts(ClusterFile file);
// Writes the request into the folder's cluster.json, or fails without changes. Restarts nothing.
[[nodiscard]] Result<void> changeServices(const QString& folder, const ServicesRequest& request);

// Returns the nodes that are still started, in the order of the file; none if the folder holds no cluster.
// Reads two small files for each node.
QList<NodeServicesState> servicesOfCluster(const QString& folder);
QStringList nodesToRestart(const QList<NodeServicesState>& nodes);

QString redisCliLine(const QString& address); // "redis-cli -p 16379"

} // namespace ringmaster
