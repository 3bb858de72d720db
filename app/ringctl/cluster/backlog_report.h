// SPDX-License-Identifier: GPL-3.0-or-later
// The part of "ringctl status" about tombstones and expired keys that should be gone.
#pragma once

#include "app/ringctl/cluster/node_stats.h"

namespace ringmaster::ctl {

struct BacklogReport {
    // One line for each task that is held up, or more than a minute late, on some node.
    QStringList lines() const;
    // Changes when a node falls behind or catches up.
    QString fingerprint() const;
    // Adds the node's objects `reaper` and `expiry`, if it has answered.
    void addTo(QJsonObject& member, const QString& node) const;

    StatsByNode stats;
};

} // namespace ringmaster::ctl
