// SPDX-License-Identifier: GPL-3.0-or-later
// DIR/cluster.json: the nodes of a local cluster.
//
//     {"format": 1, "program": "ringmaster", "cluster": "local", "base_port": 8100, "peer_base_port": 7100,
//      "arguments": ["--replicas", "3"],
//      "nodes": [{"name": "n1", "http": "127.0.0.1:8101", "peer": "127.0.0.1:7101"}, ...]}
//
// A node that was removed from the ring, and whose data nobody waits for, has "removed": true. A node with a
// Redis port has "redis": "127.0.0.1:16379"; an older program ignores this field, and drops it when it writes
// the file.
#pragma once

#include "nodecore/base/result.h"
#include "nodecore/engine/ring/replication.h"

#include <QList>
#include <QString>
#include <QStringList>

#include <optional>

namespace ringmaster {

struct ClusterFile {
    static constexpr int format = 1;
    static constexpr int maxNodes = 100; // they all run on one machine

    struct Node {
        QString name;
        QString http;
        QString peer;
        bool isDone = false; // retired, or removed and nobody waits for its data: it is not started again
        QString redis = {};  // the address of its Redis port; empty: none
        friend bool operator==(const Node&, const Node&) = default;
    };

    QString cluster;
    int basePort = 0;
    int peerBasePort = 0;
    QStringList arguments;
    QList<Node> nodes;
    bool hasServed =
        true; // some node has served; a node that lost its folder then rejoins instead of founding anew
    int avroBasePort = 0; // node i serves Avro on avroBasePort + i, starting at i = 1; 0: no node does

    QStringList zones = {}; // the nodes take them in turn; empty: no zones

    // Of the node that has this place in nodes. Empty if there is none.
    QString avroAddress(qsizetype index) const;
    QString zone(qsizetype index) const;

    // The HTTP, peer and Redis ports of all nodes.
    QList<int> ports() const;

    // Makes the arguments match the cluster's current N, R and W. Returns true if that changed them.
    bool updateReplication(const Replication& replication);
    // The arguments without "--replicas auto", which a cluster that begins with one node gets unasked.
    QStringList chosenArguments() const;

    static QString pathIn(const QString& folder);
    // Returns nullopt if there is no file. Fails with Foreign, Newer or Damaged if the file cannot be used.
    [[nodiscard]] static Result<std::optional<ClusterFile>> read(const QString& folder);
    // Replaces the file atomically, or fails and keeps the old one.
    [[nodiscard]] Result<void> write(const QString& folder) const;

    friend bool operator==(const ClusterFile&, const ClusterFile&) = default;
};

} // namespace ringmaster
