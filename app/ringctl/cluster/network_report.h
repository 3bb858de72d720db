// SPDX-License-Identifier: GPL-3.0-or-later
// The part of "ringctl status" that only all members together know: who runs, and who cannot reach whom.
#pragma once

#include "app/ringctl/cluster/node_stats.h"
#include "nodecore/client/sides.h"

#include <QJsonArray>

namespace ringmaster::ctl {

struct NetworkReport {
    ClusterSnapshot merged;
    QList<ClusterSide> sides;
    QString sentence; // names the split or the cut links; empty if there are none

    // Asks the members, also those that the snapshot's node does not reach. known: statistics that need not
    // be asked again.
    static NetworkReport of(const ClusterSnapshot& snapshot, const StatsByNode& known);

    bool isRunning(const QString& node) const;
    void addTo(QJsonObject& member, const QString& node) const;
    QJsonArray sidesJson() const;
    // Equal for reports that differ only in counts.
    QString fingerprint() const;
};

} // namespace ringmaster::ctl
