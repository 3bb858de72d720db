// SPDX-License-Identifier: GPL-3.0-or-later
// Everything that the window knows about the cluster at one moment.
#pragma once

#include "nodecore/base/key.h"
#include "nodecore/client/actor_names.h"
#include "nodecore/client/availability.h"
#include "nodecore/client/sides.h"
#include "ui/session/node_row.h"

namespace ringmaster {

struct ClusterFacts {
    ClusterSnapshot snapshot; // the nodes' reports, corrected by the state of their processes
    ClusterRing ring;         // made from the snapshot
    Availability availability;
    QList<ClusterSide> sides; // several if the network is split
    NodeHues hues;
    ActorNames actors; // includes those of the earlier facts
    QList<NodeRow> nodes;
    bool managesProcesses = false;

    // Return null if there is no such name. Valid until the facts change.
    const NodeRow* node(const QString& name) const;
    const MemberSnapshot* member(const QString& name) const;
};

// agedMs: age of the snapshot. before: earlier facts, whose ring and availability are reused where the new
// ones would be equal. With 1 000 nodes that saves some 50 ms.
ClusterFacts clusterFacts(const ClusterSnapshot& snapshot, const QList<ProcessStatus>& processes,
                          const NodeHues& hues, qint64 agedMs = 0, const ClusterFacts& before = {});

// Uses the cluster's partitioner, or md5 until that is known.
Position positionIn(const ClusterFacts& facts, const Key& key);

// Returns the key's preference list as indices into snapshot.members.
QList<int> primariesOf(const ClusterFacts& facts, const Key& key);

// Formats a clock: "n1:4 n2':2".
QString clockWords(const ClusterFacts& facts, const QList<QPair<QString, quint64>>& clock);
// The same for a dot in the API's format, "<actor>:<counter>".
QString dotWords(const ClusterFacts& facts, const QString& dot);
// Explains the marks in the names of actors, for tool tips.
QString actorLegend();

} // namespace ringmaster
