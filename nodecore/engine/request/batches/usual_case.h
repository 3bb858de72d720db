// SPDX-License-Identifier: GPL-3.0-or-later
// The usual case of a request: the ring is not changing, this node is a primary of the key, and the reachable
// primaries make a quorum. Only such requests go in batches.
#pragma once

#include "nodecore/base/env/timers.h"
#include "nodecore/engine/request/operation.h"

#include <QVarLengthArray>

namespace ringmaster {

// The other primaries of a key.
struct BatchRoute {
    quint64 ringDigest = 0;
    QVarLengthArray<NodeId, 4> peers = {}; // the other reachable primaries, ascending
    std::vector<NodeId> away = {};         // the unreachable ones, ascending

    int reachable() const { return static_cast<int>(peers.size()) + 1; }
    int n() const { return reachable() + static_cast<int>(away.size()); }
    friend bool operator==(const BatchRoute&, const BatchRoute&) = default;
};

struct UsualCase {
    BatchRoute route;
    int needed = 0;            // R or W; at most route.reachable()
    bool hasFallbacks = false; // other nodes may stand in for route.away

    // True if nobody is left to ask once the quorum has answered.
    bool hearsEveryone() const { return needed == route.reachable() && !hasFallbacks; }
};

// All must outlive their user.
struct BatchPorts {
    const OperationPorts& node;
    Timers& timers;
    wire::RequestIds& ids;
};

// byDefault: see answersNeeded().
std::optional<UsualCase> usualCaseOf(const OperationPorts& ports, const Key& key,
                                     const RequestOptions& options, int Replication::*byDefault);

// The report of a request that this node has answered after that time, and no other node yet.
QuorumReport reportOfOwnAnswer(const UsualCase& usual, NodeId self, Duration after);

} // namespace ringmaster
