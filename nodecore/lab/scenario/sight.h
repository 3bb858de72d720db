// SPDX-License-Identifier: GPL-3.0-or-later
// What the nodes hold at one moment of a run, and what the run has broken. Plain values.
//
// Each node is asked for its own disk. Nothing is read through a quorum, so looking repairs nothing.
#pragma once

#include "nodecore/client/cluster_snapshot.h"
#include "nodecore/client/timeline/timeline.h"
#include "nodecore/lab/scenario/fault_ledger.h"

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

struct VersionSight {
    QByteArray value;
    bool isTombstone = false;
    qint64 writtenMs = 0; // by the clock of the node that minted it
    friend bool operator==(const VersionSight&, const VersionSight&) = default;
};

struct NodeSight {
    QString name;
    bool isReplica = false; // of the run's key
    bool hasAnswered = false;
    NodeDamage damage = {};
    QList<VersionSight> versions = {}; // of the run's key, sorted by value
    QList<VersionSight> lock = {};     // the same of its lock; the value is the holder
    QList<VersionSight> counter = {};  // and of its counter
    QMap<QString, qint64> hints = {};  // of all keys, by the member that they are for
    qint64 keys = 0;
    friend bool operator==(const NodeSight&, const NodeSight&) = default;
};

// A request of the script, and what its client was told.
struct RequestSight {
    enum class Outcome { Done, Taken, NoQuorum, Refused, Unknown }; // Unknown: a failed write that may exist

    QString via;                // the node that took it
    QString trace = {};         // its id; may be empty
    QByteArrayList values = {}; // that were written, added or read, sorted
    Outcome outcome = Outcome::Done;
    quint64 token = 0; // of a granted lock
    friend bool operator==(const RequestSight&, const RequestSight&) = default;
};

struct Sight {
    static constexpr qsizetype mostNodes = 12;
    static constexpr qsizetype mostRequests = 16;

    // The key's replicas first, then its fallbacks. For a script without requests, in the order of names.
    QList<NodeSight> nodes;
    bool showsKey = false;    // the script makes requests; otherwise NodeSight::keys is of interest
    ClusterSnapshot cluster;  // its members and ring; not who is up
    QList<Timeline> requests; // the run's latest ones whose trace could be had; the oldest first
    RequestSight request;     // the latest one
    qint64 loadAcknowledged = 0;
    qint64 loadFailed = 0;
    friend bool operator==(const Sight&, const Sight&) = default;
};

} // namespace ringmaster::scenario
