// SPDX-License-Identifier: GPL-3.0-or-later
// Finds two replicas whose hash trees differ, by comparing their roots. GUI thread.
#pragma once

#include "ui/pages/replicas/tree_watch.h"

namespace ringmaster {

// Compares pairs of the nodes; in a large cluster only some pairs. Calls `found` with the pairs that differ,
// unless there are none. The pair whose counts of keys differ most is first. Deleting `context` cancels.
void findDifferingPair(ClusterSource& source, const QStringList& nodes, QObject* context,
                       const std::function<void(const QList<NodePair>&)>& found);

} // namespace ringmaster
