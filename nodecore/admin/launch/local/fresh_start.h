// SPDX-License-Identifier: GPL-3.0-or-later
// Deletes what the nodes of a local cluster have stored. Other files in their folders stay.
#pragma once

#include "nodecore/base/result.h"

#include <QString>

namespace ringmaster {

// Deletes the node's data and logs, and its folder if that is then empty. REQUIRES: the node does not run.
[[nodiscard]] Result<void> deleteNodeFiles(const QString& nodeFolder);

// Deletes the files of all nodes. The next start founds a new cluster with the same ports and options, and
// with all nodes, also the removed ones. Repeat the call after a failure. REQUIRES: no node runs.
[[nodiscard]] Result<void> prepareFreshStart(const QString& clusterFolder);

} // namespace ringmaster
