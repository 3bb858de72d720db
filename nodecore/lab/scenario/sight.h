// SPDX-License-Identifier: GPL-3.0-or-later
// What the nodes hold at one moment of a run, and what the run has broken. Plain values.
//
// Each node is asked for its own disk. Nothing is read through a quorum, so looking repairs nothing.
#pragma once

#include "nodecore/client/actor_names.h"
#include "nodecore/client/inspection/replica_views.h"
#include "nodecore/client/timeline/timeline.h"
#include "nodecore/lab/scenario/fault_ledger.h"
#include "nodecore/lab/scenario/run_keys.h"

namespace ringmaster::scenario {

// versions: ClientSiblings or ClientVersions.
template <class Versions>
QByteArrayList livingValues(const Versions& versions)
{
    QByteArrayList values;
    for (const auto& version : versions) {
        if (!version.deleted)
            values.append(version.value);
    }
    return values;
}

// Returns the versions that no write has replaced, sorted by value.
QList<ClientVersion> presentVersions(QList<ClientVersion> versions);

struct NodeSight {
    QString name;
    bool hasAnswered = false;
    NodeDamage damage = {};
    // By the names of the script's keys: the versions on this node, with those in its history.
    QMap<QByteArray, QList<ClientVersion>> copies = {};
    QMap<QString, qint64> hints = {}; // of all keys, by the member that they are for
    qint64 keys = 0;
};

// The hash trees of two nodes, along the path to a key.
struct TreeSight {
    QStringList nodes;
    QList<ClientTreePath> paths = {}; // of these nodes; fewer if one of them has not answered
};

// A request of the script, and what its client was told.
struct RequestSight {
    // Unknown: a failed write that may exist.
    enum class Outcome { Succeeded, Taken, NoQuorum, Refused, Unknown };

    QString via;                // the node that took it
    QString trace = {};         // its id; may be empty
    QByteArrayList values = {}; // that were written or read; see itemsOf()
    Outcome outcome = Outcome::Succeeded;
    quint64 token = 0;     // of a granted lock
    QStringList dots = {}; // of the versions that were read
};

struct Sight {
    static constexpr qsizetype mostNodes = 12;
    static constexpr qsizetype mostRequests = 16;

    // The first key's replicas, then its fallbacks. For a script without keys, in the order of names.
    QList<NodeSight> nodes;
    QList<RunKey> keys;      // none if the script uses none; then NodeSight::keys is of interest
    ClusterSnapshot cluster; // its members and ring; not who is up
    ActorNames actors;
    TreeSight trees;          // after "show trees"
    QList<Timeline> requests; // the run's latest ones whose trace could be had; the oldest first
    RequestSight request;     // the latest one
    qint64 loadAcknowledged = 0;
    qint64 loadFailed = 0;
};

} // namespace ringmaster::scenario
