// SPDX-License-Identifier: GPL-3.0-or-later
// What the window remembers about clusters: their marks, and the addresses of clusters that run elsewhere.
// Kept in the user's settings and shared by all windows; a change is seen by the next call in any of them.
//
// A cluster is known by its place: the folder of a managed one, the URL of the attached node of another one.
#pragma once

#include "nodecore/client/cluster_snapshot.h"
#include "ui/flows/clusters/ssh_launch.h"
#include "ui/session/cluster_mark.h"

#include <QList>
#include <QUrl>

#include <optional>

namespace ringmaster {

struct AttachedCluster {
    QUrl url;           // the node that was given
    QString name;       // as the cluster calls itself; empty until it has answered
    QList<QUrl> others; // its other nodes, so that it is found when the first one is gone
    friend bool operator==(const AttachedCluster&, const AttachedCluster&) = default;
};

// What to remember of the cluster that was attached at `url` and has listed these members.
AttachedCluster attachedClusterOf(const QUrl& url, const ClusterSnapshot& members);

namespace cluster_memory {

inline constexpr qsizetype mostAttached = 50; // the one that was used longest ago is forgotten first

// A cluster has one mark under all paths to its folder and all addresses of its nodes. Of stored marks that
// differ, one that says production wins. others: addresses of the nodes; not needed for a local cluster.
std::optional<ClusterMark> markOf(const QString& place, const QList<QUrl>& others = {});
void setMark(const QString& place, const ClusterMark& mark, const QList<QUrl>& others = {});

// Most recent first.
QList<AttachedCluster> attachedClusters();
// Adds the cluster as the most recent one, or updates it.
void rememberAttached(const AttachedCluster& cluster);
// The other nodes of the cluster that was attached at `url`; empty if there is no such cluster.
QList<QUrl> otherNodesOf(const QUrl& url);
// How an earlier release has launched an attached cluster, so that the cluster can be taken over.
std::optional<SshLaunch> launchOf(const QString& place);

// Removes the cluster and its mark from the memory. The cluster itself is not touched.
void forget(const QString& place);

} // namespace cluster_memory

} // namespace ringmaster
