// SPDX-License-Identifier: GPL-3.0-or-later
// The wishes for a new cluster on this machine, their defaults, and the check of what a person typed.
#pragma once

#include "nodecore/admin/launch/local/local_cluster.h"
#include "nodecore/admin/servers/local_settings.h"
#include "nodecore/engine/ring/replication.h"
#include "ui/flows/clusters/known_cluster.h"

#include <QSet>

namespace ringmaster {

// The options of ringnode with which the window makes a new cluster, unless the user changes them.
QStringList nodeArgumentsForWindow();

struct NewCluster {
    QString name;
    int nodes = 3;
    Replication replication;
    int basePort = 8100; // the nodes serve from the port after it on; 0: any free ports
    QString partitioner = QStringLiteral("md5");
    QString folder;
    NodeSettings settings = settingsOfArguments(nodeArgumentsForWindow()); // of all nodes

    Q_DECLARE_TR_FUNCTIONS(NewCluster)
};

// "local", or "local-2" and so on if a known cluster has that name or folder.
QString freeClusterName(const QList<KnownCluster>& known);
// Beside the default folder of a local cluster. Empty if there is no home directory.
QString folderFor(const QString& name);
// A base for this many nodes whose ports are free now and belong to no known cluster, running or stopped. 0
// if there is none.
int freeBasePort(const QList<KnownCluster>& known, int nodes);

// Creates the folder and its cluster.json, and remembers the folder. Starts nothing. Fails without changes,
// with a reason for people.
[[nodiscard]] Result<void> createCluster(const NewCluster& wanted);

} // namespace ringmaster
