// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/clusters/local_clusters.h"

#include "nodecore/admin/launch/local/cluster_file.h"
#include "nodecore/admin/launch/local/known_clusters.h"
#include "nodecore/admin/servers/cluster_record.h"
#include "nodecore/client/snapshot_builder.h"

#include <QDir>

#include <algorithm>

namespace ringmaster {
namespace {

LocalClusterFacts factsOfRecord(const QString& folder)
{
    const Result<ClusterRecord> record = ClusterRecord::read(folder);
    if (!record)
        return {
            .folder = folder, .name = QDir(folder).dirName(), .urls = {}, .problem = record.error().message};
    return {.folder = folder,
            .name = record->name,
            .urls = record->urls(),
            .problem = {},
            .servers = record->servers(),
            .unfinished = record->unfinished ? titleOf(*record->unfinished) : QString()};
}

} // namespace

QList<LocalClusterFacts> findLocalClusters()
{
    const QList<RunningNode> running = runningNodes();
    QList<LocalClusterFacts> clusters;
    for (const QString& folder : knownClusterFolders(running)) {
        if (ClusterRecord::isIn(folder)) {
            clusters.append(factsOfRecord(folder));
            continue;
        }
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
