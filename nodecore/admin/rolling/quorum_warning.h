// SPDX-License-Identifier: GPL-3.0-or-later
// What it costs to stop, kill, pause or restart one more node. Pure.
#pragma once

#include "nodecore/client/cluster_snapshot.h"

namespace ringmaster {

// Returns sentences about the requests that succeed now and would fail without the member: for ordinary keys,
// strict keys and ranges. Empty if there are none, or if the snapshot does not tell. snapshot: with tokens.
// alsoDown: members that the caller knows to be down, although the cluster may not have noticed yet.
QString quorumWarning(const ClusterSnapshot& snapshot, const QString& member,
                      const QStringList& alsoDown = {});

} // namespace ringmaster
