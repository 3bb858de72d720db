// SPDX-License-Identifier: GPL-3.0-or-later
// The clusters in folders of this machine: local ones, and the records of those on servers.
#pragma once

#include <QList>
#include <QUrl>

namespace ringmaster {

struct LocalClusterFacts {
    QString folder;
    QString name;             // the cluster's own
    QList<QUrl> urls;         // of all its nodes
    int running = 0;          // processes
    QString problem;          // why cluster.json cannot be used, for people
    QStringList servers = {}; // if its nodes run on servers
    QString unfinished = {};  // the title of such a cluster's unfinished job
    friend bool operator==(const LocalClusterFacts&, const LocalClusterFacts&) = default;
};

// Reads the folders in nodecore/admin/launch/local/known_clusters.h and the list of processes. May wait for a
// slow disk: call it on a thread of its own.
QList<LocalClusterFacts> findLocalClusters();

} // namespace ringmaster
