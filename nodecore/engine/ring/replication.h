// SPDX-License-Identifier: GPL-3.0-or-later
// N, R and W: the number of replicas of each key, and the numbers of answers that reads and writes wait for.
// One setting for the whole cluster.
#pragma once

#include "nodecore/base/result.h"

#include <optional>

namespace ringmaster {

struct Replication {
    static constexpr int maxReplicas = 64;

    int replicas = 3;    // N
    int readQuorum = 2;  // R
    int writeQuorum = 2; // W

    int smallerQuorum() const { return readQuorum < writeQuorum ? readQuorum : writeQuorum; }
    int largerQuorum() const { return readQuorum < writeQuorum ? writeQuorum : readQuorum; }
    // True if a read sees every write that was acknowledged before it.
    bool isStrong() const { return readQuorum + writeQuorum > replicas; }
    friend bool operator==(const Replication&, const Replication&) = default;
};

QString describe(const Replication& replication); // "N=3, R=2, W=2"

// The value of --replicas with which a node founds a cluster that serves alone, and whose N then grows.
inline constexpr QLatin1StringView autoReplicas("auto");

// The N that a cluster of so many nodes has at least, unless somebody has chosen another one.
int defaultReplicasOf(qsizetype nodes);

// A request to change N, R or W. Fields without a value remain unchanged.
struct ReplicationWish {
    std::optional<int> replicas;
    std::optional<int> readQuorum;
    std::optional<int> writeQuorum;

    bool isEmpty() const { return !replicas && !readQuorum && !writeQuorum; }
    bool fits(const Replication& replication) const;
    friend bool operator==(const ReplicationWish&, const ReplicationWish&) = default;
};

QString optionsOf(const ReplicationWish& wish); // "--replicas 3 --read-quorum 2"

// Applies the wish. If a quorum was a majority of N and the wish does not set it, it becomes a majority of
// the new N. Returns Malformed if a quorum would exceed N.
[[nodiscard]] Result<Replication> changed(const Replication& from, const ReplicationWish& wish);

// Returns true if reads keep their guarantees during the change: N stays the same, and reads with either
// setting see all writes with the other one. Also true if nothing changes, or if N stays the same and `to`
// guarantees no strong reads.
bool meet(const Replication& from, const Replication& to);

} // namespace ringmaster
