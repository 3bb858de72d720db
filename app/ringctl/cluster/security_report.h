// SPDX-License-Identifier: GPL-3.0-or-later
// The part of "ringctl status" that says which nodes are insecure, and when their certificates expire.
#pragma once

#include "app/ringctl/cluster/node_stats.h"
#include "nodecore/protocol/words/security.h"

namespace ringmaster::ctl {

struct SecurityReport {
    static SecurityReport of(const StatsByNode& stats);

    // Empty for nodes on loopback without TLS. now: in seconds since 1970.
    QStringList lines(qint64 now) const;
    // Returns the node's object `security`; null if the node has not answered.
    QJsonValue json(const QString& node) const;

    QMap<QString, NodeSecurity> byNode;
};

} // namespace ringmaster::ctl
