// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the clusters on this machine: in the default folder, in folders that were used recently, and those of
// running nodes. The recent folders are listed in ringmaster/clusters.json under the user's data location.
#pragma once

#include <QString>
#include <QStringList>

#include <optional>

namespace ringmaster {

// A running ringnode process, described by its command line and environment. Options that are not given have
// ringnode's defaults, or are empty.
struct RunningNode {
    qint64 pid = 0;
    QString name;
    QString cluster;
    QString httpAddress;
    QString dataFolder; // absolute path
    QString peerAddress = {};

    // The folder with cluster.json if this node belongs to a local cluster.
    std::optional<QString> clusterFolder() const;
};

// All ringnode processes that this user can see, by pid. Not those in other containers.
QList<RunningNode> runningNodes();

// Adds the folder to the recent ones, as the first. Does nothing if the list cannot be written.
void rememberClusterFolder(const QString& folder);
// Most recent first. A folder may not exist or hold a cluster any more.
QStringList rememberedClusterFolders();

// Absolute paths of all folders that contain a cluster.json: the default folder, the recent ones, and those
// of the given nodes that belong to this user.
QStringList knownClusterFolders(const QList<RunningNode>& running);

} // namespace ringmaster
