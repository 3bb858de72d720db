// SPDX-License-Identifier: GPL-3.0-or-later
// Checks rule 3, convergence, by comparing the nodes' stores byte for byte.
#pragma once

#include "tests/sim/judges.h"
#include "tests/support/virtual_cluster.h"

namespace ringmaster::sim {

std::vector<int> servingNodes(VirtualCluster& cluster);

// Describes the first difference that is left. Returns nothing if all nodes serve the same ring and reach
// each other, all primaries of each key hold the same bytes, their slot hashes agree, and no hints are left.
// spared: a node that is down on purpose; the others may keep hints for it. putBack: a node whose disk was
// restored to an older state; if it had left the ring since then, it may keep its data.
std::optional<QString> findDivergence(VirtualCluster& cluster, const std::vector<QByteArray>& keys,
                                      std::optional<int> spared = {}, std::optional<int> putBack = {});

// How long one sender needs for all stored copies of the keys. bytesPerSecond: the transfer limit; 0 for
// none.
Duration timeToTransferAll(VirtualCluster& cluster, const std::vector<QByteArray>& keys,
                           qint64 bytesPerSecond);

// Returns an objection if the ring has fewer nodes than N: then it has accepted a change that costs replicas.
// Call after convergence.
std::optional<QString> anyMissingReplicas(VirtualCluster& cluster);

// Describes a tombstone that is still stored, if there is one.
std::optional<QString> anyTombstone(VirtualCluster& cluster, const std::vector<QByteArray>& keys);

// Describes a value with a short TTL that a disk still holds although a delete could remove it alone; nothing
// if there is none. The TTLs are taken from the history.
std::optional<QString> anyShortLivedValue(VirtualCluster& cluster, const std::vector<QByteArray>& keys,
                                          const History& history);

} // namespace ringmaster::sim
