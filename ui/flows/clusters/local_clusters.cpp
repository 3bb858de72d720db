// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/clusters/local_clusters.h"

#include "nodecore/admin/launch/local/cluster_file.h"
#include "nodecore/admin/launch/local/known_clusters.h"
#include "nodecore/client/snapshot_builder.h"

#include <QDir>

#include <algorithm>

namespace ringmaster {

QList<LocalClusterFacts> findLocalClusters()
{
    const QList<RunningNode> running = runningNodes();
    QList<LocalClusterFacts> clusters;
    for (const QString& folder : knownClusterFolders(running)) {
        LocalClusterFacts cluster{folder, QDir(folder).dirName(), {}, 0, {}};
        const Result<std::optional<ClusterFile>> file = ClusterFile::read(folder);
        if (!file) {
            cluster.problem = file.error().message;
        } else if (*file) {
            cluster.name = (*file)->cluster;
            for (const ClusterFile::Node& node : (*file)->nodes)
                cluster.urls.append(urlOfAddress(node.http));
        } else {
            continue; // it was removed a moment ago
        }
        cluster.running =
            static_cast<int>(std::count_if(running.begin(), running.end(), [&](const RunningNode& node) {
                return node.clusterFolder() == folder;
            }));
        clusters.append(cluster);
    }
    return clusters;
}

} // namespace ringmaster
