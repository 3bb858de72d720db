// SPDX-License-Identifier: GPL-3.0-or-later
// The Redis port and the change log of a local cluster's nodes. cluster.json says what a node gets at its
// next start; a running node keeps what it was started with.
#pragma once

#include "nodecore/admin/launch/local/cluster_file.h"

namespace ringmaster {

inline constexpr int defaultRedisPort = 6379; // where libraries look

struct NodeServices {
    QString redisAddress; // empty: no Redis port
    QString changeLog;    // its size, such as "64M"; empty: no log
    friend bool operator==(const NodeServices&, const NodeServices&) = default;
};

// arguments: of ringnode.
NodeServices servicesIn(const QStringList& arguments);
QStringList withServices(QStringList arguments, const NodeServices& services);

// Gives a free Redis port to each node that has none: from `first` on, or any if that is 0. Fails with
// Unavailable if there are too few.
[[nodiscard]] Result<ClusterFile> withRedisPorts(ClusterFile file, int first = 0);

QString redisCliLine(const QString& address); // "redis-cli -p 16379"

} // namespace ringmaster
