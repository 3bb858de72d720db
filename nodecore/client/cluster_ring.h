// SPDX-License-Identifier: GPL-3.0-or-later
// The ring of a ClusterSnapshot as a HashRing. So programs outside the cluster use the same preference lists
// as the nodes, including zones. An immutable value, cheap to copy.
#pragma once

#include "nodecore/client/cluster_snapshot.h"
#include "nodecore/engine/ring/hash_ring.h"

#include <memory>

namespace ringmaster {

class ClusterRing {
public:
    ClusterRing(); // without tokens
    // Ignores tokens of members that the snapshot does not list.
    explicit ClusterRing(const ClusterSnapshot& snapshot);

    // NodeId{i} stands for snapshot.members[i], because a member may not have an id yet.
    const HashRing& hashRing() const { return *m_ring; }

    // These functions return indices into snapshot.members. primaries() returns the slot's preference list.
    QList<int> primaries(Slot slot) const;
    // Returns all nodes in the order in which a request asks them: first primaries, then fallbacks.
    QList<int> walk(Slot slot) const;

    // True for equal tokens, zones and replicas.
    friend bool operator==(const ClusterRing& a, const ClusterRing& b) { return a.m_digest == b.m_digest; }

private:
    explicit ClusterRing(HashRing ring);

    std::shared_ptr<const HashRing> m_ring;
    QString m_digest;
};

} // namespace ringmaster
