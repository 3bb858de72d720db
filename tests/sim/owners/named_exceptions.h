// SPDX-License-Identifier: GPL-3.0-or-later
// Tells when resources/manual/guarantees.md lets a write miss an earlier one that was acknowledged. It looks
// at the disks and at whom the nodes reach, and knows nothing of how a coordinator catches up.
#pragma once

#include "tests/support/virtual_cluster.h"

#include <map>
#include <set>
#include <vector>

namespace ringmaster::sim {

enum class NamedException {
    None,
    Split,     // the coordinator reached no primary that holds the earlier write
    Fallbacks, // fallbacks have acknowledged the earlier write, and their hints are not delivered yet
};

struct EarlierWrite {
    Dot dot;
    bool neededFallbacks = false;
};

class NamedExceptions {
public:
    // Where a key's earlier writes lie when the next one begins.
    struct Outset {
        MonoTime time;
        std::vector<std::set<int>> holders = {}; // for each write, the primaries that have it
        bool awaitsHints = false;
    };

    // The cluster must outlive this object, and this object the events in the cluster's queue.
    NamedExceptions(VirtualCluster& cluster, Duration timeout);
    Q_DISABLE_COPY_MOVE(NamedExceptions)

    void watchUntil(MonoTime end);
    void storeLost(int node);

    Outset outsetOf(const Key& key, const std::vector<EarlierWrite>& earlier);
    // For a write that has just been answered.
    NamedException exceptionFor(const Outset& outset, NodeId coordinator);

private:
    void look();
    bool isPrimary(int node, const Key& key) const;

    VirtualCluster& m_cluster;
    Duration m_timeout;
    std::vector<NodeId> m_ids;
    std::map<std::pair<NodeId, int>, MonoTime> m_lastApart; // when the first node last missed the second
};

} // namespace ringmaster::sim
