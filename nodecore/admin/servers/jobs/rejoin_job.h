// SPDX-License-Identifier: GPL-3.0-or-later
// The job Rejoin: starts nodes once with an option for a store that they refuse.
#pragma once

#include "nodecore/admin/servers/jobs/managed_cluster.h"

namespace ringmaster {

// A node on a server or on this machine.
struct RejoiningNode {
    QString name;
    QUrl url;
    bool startsAlone = false; // as it must if it may serve
    // Ends the process if it runs, and starts it with this option of ringnode, which may be empty.
    std::function<Result<void>(const QString& option)> restart;
    ProcessCheck check;
};

void addRejoins(Job& job, const QList<RejoiningNode>& nodes);

[[nodiscard]] Result<void> planRejoin(ManagedCluster& cluster);

} // namespace ringmaster
