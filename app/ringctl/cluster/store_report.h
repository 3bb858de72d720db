// SPDX-License-Identifier: GPL-3.0-or-later
// The part of "ringctl status" about the nodes' stores: lost writes, and data that was set aside.
#pragma once

#include "app/ringctl/cluster/node_stats.h"

namespace ringmaster::ctl {

struct StoreReport {
    // Also asks unreachable members, because one with an outdated store runs without links. Members with an
    // older program add nothing.
    static StoreReport of(const Members& members);

    QString clusterId() const; // empty if no node has said it
    QStringList nodesWithLoss() const;
    // Returns true if all replicas of some slots are empty, and no operator has accepted that.
    bool awaitsAcceptance() const;
    QStringList lossLines() const;
    QStringList lines() const;
    // Adds the node's object `store`, if it has answered.
    void addTo(QJsonObject& member, const QString& node) const;

    StatsByNode stores; // answers of /api/v1/store
};

} // namespace ringmaster::ctl
