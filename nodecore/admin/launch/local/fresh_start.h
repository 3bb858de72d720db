// SPDX-License-Identifier: GPL-3.0-or-later
// Deletes what the nodes of a local cluster have stored. Other files in their folders stay.
#pragma once

#include "nodecore/base/result.h"

#include <QString>
#include <QStringList>

namespace ringmaster {

// Fails if the folder or the data folder of a node is a link, is no folder, or is not writable.
[[nodiscard]] Result<void> checkNodeFolders(const QString& clusterFolder);

// Deletes the node's data and logs, and its folder if that is then empty.
// REQUIRES: the node does not run, and checkNodeFolders() has passed.
[[nodiscard]] Result<void> deleteNodeFiles(const QString& nodeFolder);

// Deletes the files of all nodes. The next start founds a new cluster with the same ports and options, and
// with all nodes, also the removed ones. After a failure, for example because a node runs, all nodes have
// their data. Returns the folders with old data that could not be deleted; no node reads them.
[[nodiscard]] Result<QStringList> prepareFreshStart(const QString& clusterFolder);

} // namespace ringmaster
