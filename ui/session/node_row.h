// SPDX-License-Identifier: GPL-3.0-or-later
// A node in the list on the left: the cluster's data about it, combined with the state of its process.
#pragma once

#include "nodecore/admin/launch/node_processes.h"
#include "nodecore/client/cluster_snapshot.h"
#include "ui/session/node_hues.h"
#include "ui/theme/glyphs.h"

#include <QList>

namespace ringmaster {

enum class NodeState {
    Up,
    Joining,
    Leaving,
    Standby, // runs outside the ring, and can join it
    Left,    // has handed over its data and runs outside the ring
    Removed, // was removed from the cluster; only its folder on this machine remains
    Starting,
    Stopping,
    Stopped,
    Paused, // its process is suspended
    Down,
};

struct NodeRow {
    QString name;
    int hue = 0;
    NodeState state = NodeState::Down;
    qint64 downMs = 0;
    QString address;
    qint64 keys = 0;
    double requestsPerSecond = 0;
    bool inRing = false;     // the cluster lists it as a member
    bool hasProcess = false; // started by this program, so it can be stopped and started
    QString problem;
    bool isProblemGossip = false; // the members tell it, and learn of its end later than the node
    qint64 hints = 0;             // writes that other members keep for this one
    QString observer = {}; // the member whose view `state` is; empty: this program sees the process itself
    NodeObstacle obstacle = NodeObstacle::None;
    bool isFormer = false;  // has left the ring or was removed
    bool isCutOff = false;  // runs on a side of a split that is not larger than all others
    bool hasRanges = false; // has joined the ring, and has not left it
    friend bool operator==(const NodeRow&, const NodeRow&) = default;
};

// Returns all members and processes, sorted by name with numbers in numerical order (n2 before n10). agedMs:
// age of the snapshot, so that "Down 12 s" continues to count.
QList<NodeRow> nodeRows(const ClusterSnapshot& snapshot, const QList<ProcessStatus>& processes,
                        const NodeHues& hues, qint64 agedMs = 0);

// Returns null if there is no such row. likelyAt: where to look first, because two lists of a cluster hardly
// differ.
const NodeRow* rowNamed(const QList<NodeRow>& rows, const QString& name, qsizetype likelyAt);

QString stateWords(const NodeRow& row); // for example "Up", "Down 12 s" or "Starting"
QString loadWords(const NodeRow& row);  // for example "4 143 keys · 412/s"; empty if nothing is known
// For example "203 hints for n4"; empty if there are none.
QString hintWords(const NodeRow& row);
// Returns the state and who sees it so, because each member has a view of its own.
QString viewWords(const NodeRow& row);
// Returns the node's problem in one line, for display beside its name; empty if there is none.
QString problemWords(const NodeRow& row);
// Returns the most important of these: hints, problem, load.
QString detailWords(const NodeRow& row);
NodeSign signOf(NodeState state);
Health healthOf(NodeState state);

// Return whether this window can stop or start the node now.
bool canStop(const NodeRow& row);
bool canStart(const NodeRow& row);
bool canPause(const NodeRow& row);

// Which changes of the ring make sense for the node now; each still has to be planned.
bool canLeave(const NodeRow& row);
bool canBeReplaced(const NodeRow& row); // or removed: it is gone

} // namespace ringmaster
