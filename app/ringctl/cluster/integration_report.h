// SPDX-License-Identifier: GPL-3.0-or-later
// The part of "ringctl status" about other systems: how far behind the topic in Kafka is, and whether the
// nodes can use their registry. Nodes without --log and --discover add nothing to it.
#pragma once

#include "app/ringctl/cluster/node_stats.h"

namespace ringmaster::ctl {

struct IntegrationReport {
    // Nodes with the same trouble share a line.
    QStringList lines() const;
    // Changes when a trouble begins or ends, but not with counts or with the wording of an error.
    QString fingerprint() const;
    // Adds the node's objects `kafka` and `discovery`, if it has them.
    void addTo(QJsonObject& member, const QString& node) const;

    StatsByNode stats;
};

} // namespace ringmaster::ctl
