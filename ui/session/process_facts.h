// SPDX-License-Identifier: GPL-3.0-or-later
// The state of a node's process, on this machine or on a server. Used to correct a ClusterSnapshot.
#pragma once

#include "nodecore/admin/launch/local/node_process.h"
#include "nodecore/client/cluster_snapshot.h"

#include <QList>
#include <QString>

namespace ringmaster {

struct ProcessFacts {
    QString name;
    NodeProcess::State state = NodeProcess::State::Stopped;
    qint64 sinceMs = 0; // time in this state
    QString httpAddress;
    QString logFile; // empty on a server
    QString problem; // why it died, for people
    bool isPaused = false;
    NodeObstacle obstacle = NodeObstacle::None;
    bool isUnseen = false; // its server does not answer or does not hold it; see problem
    friend bool operator==(const ProcessFacts&, const ProcessFacts&) = default;
};

bool isRunning(NodeProcess::State state);

// Marks members whose process has ended or is paused as unreachable before the other nodes notice. Members
// without a local process, and members that answer, remain unchanged.
ClusterSnapshot withProcesses(ClusterSnapshot snapshot, const QList<ProcessFacts>& processes);

} // namespace ringmaster
