// SPDX-License-Identifier: GPL-3.0-or-later
// What the picture of a cluster shows at one moment, apart from movement. Plain values. The live cluster, a
// story and a recording all make these.
#pragma once

#include "ui/session/cluster_facts.h"
#include "ui/widgets/clocks/shown_clock.h"
#include "ui/widgets/ring/ring_picture.h"

#include <QMap>

namespace ringmaster {

// One version of a key.
struct ShownCopy {
    QString value;         // on one line
    ShownClock clock = {}; // empty for a strict key and a merging value
    QString key = {};      // stands before the value; empty where the picture is about one key
    friend bool operator==(const ShownCopy&, const ShownCopy&) = default;
};

struct ShownNode {
    QString name;
    int hue = 0;
    NodeState state = NodeState::Up;
    QString zone = {};
    RingLine caption = {};            // its keys, or what is the matter with it
    QMap<QString, qint64> hints = {}; // that it keeps, by their owner
    bool canKill = false;
    bool canStart = false; // or resume
    bool hasRanges = true; // see NodeRow
    QString role = {};     // for the selected key: "primary" or "fallback"
    QList<ShownCopy> copies = {};
    QList<RingLine> remarks = {}; // stand below the copies
    bool isChanged = false;       // its card stands out

    bool isRunning() const;
    qint64 keptHints() const;
    friend bool operator==(const ShownNode&, const ShownNode&) = default;
};

struct ShownClient {
    QString name;
    QString near;                // the client stands on the side of this node; may be empty
    QList<RingLine> told = {};   // its latest answers, the oldest first
    QList<ShownCopy> holds = {}; // what its next write replaces
    bool isActing = false;

    // Adds an answer, and forgets those for which no card has room.
    void tell(const RingLine& answer);
    friend bool operator==(const ShownClient&, const ShownClient&) = default;
};

struct SceneSide {
    QStringList members;
    QList<RingLine> statement; // what clients of this side can do
    friend bool operator==(const SceneSide&, const SceneSide&) = default;
};

struct SceneLink {
    QString from;
    QString to;
    friend bool operator==(const SceneLink&, const SceneLink&) = default;
};

// Data that one node copies to another.
struct SceneStream {
    SceneLink link;
    double progress = 0; // 0 to 1
    friend bool operator==(const SceneStream&, const SceneStream&) = default;
};

struct ClusterScene {
    RingPicture ring;
    QList<ShownNode> nodes;
    QList<SceneSide> sides;    // empty unless the network is split; the largest first
    QList<SceneLink> cutLinks; // inside a side
    QList<SceneStream> streams;
    QList<ShownClient> clients; // those of the person at the window
    bool canCut = false;        // and heal

    const ShownNode* node(const QString& name) const; // null if there is none
    // True if a split lies between these nodes.
    bool areApart(const QString& one, const QString& other) const;
    friend bool operator==(const ClusterScene&, const ClusterScene&) = default;
};

// Leaves streams, clients and canCut to the caller.
ClusterScene sceneOf(const ClusterFacts& facts);

// True unless a node, a link or the ring has changed its state.
bool haveSameStates(const ClusterScene& a, const ClusterScene& b);

// "12 hints for n3", or "15 hints" if they have several owners; empty if there are none.
QString keptHintsWords(const ShownNode& node);
// All that the picture says of the node, for tool tips and screen readers.
QString nodeWords(const ShownNode& node);
// "n1, n2 and n3", or "12 nodes".
QString groupWords(const QStringList& names);

} // namespace ringmaster
