// SPDX-License-Identifier: GPL-3.0-or-later
// This node's current view of the cluster: the members, the rings derived from their records, who is
// reachable, and the progress of a ring change. All parts of the membership read it; Membership updates it.
#pragma once

#include "nodecore/engine/membership/reach/peer_watch.h"
#include "nodecore/engine/membership/records/member_records.h"
#include "nodecore/engine/membership/rules/ring_change.h"

namespace ringmaster {

class ClusterPicture {
public:
    // Both references must outlive this object.
    ClusterPicture(const MemberRecords& records, const PeerWatch& watch)
        : m_records(records)
        , m_watch(watch)
        , m_change(records.id())
    {}

    // Derives the rings from the records. Returns true if they have changed.
    bool refresh();

    const MemberTable& table() const { return m_records.table(); }
    const RingView& rings() const { return m_rings; }
    const HashRing& ring() const { return m_rings.current(); }
    const RingChange& change() const { return m_change; }
    RingChange& change() { return m_change; }
    // Returns true if a majority of the ring's members sees the same ring change as this node.
    bool isSeenByMajority() const;

    // Always true for this node.
    bool isReachable(NodeId node) const { return node == m_records.id() || m_watch.isReachable(node); }
    // Returns the unreachable members, without removed ones.
    std::set<NodeId> unreachableMembers() const;
    QString nameOf(NodeId node) const;                         // the id as text if the name is unknown
    QString namesOf(const std::vector<NodeId>& members) const; // "n1, n2", or "nobody"

private:
    const MemberRecords& m_records;
    const PeerWatch& m_watch;
    RingView m_rings;
    RingChange m_change;
};

} // namespace ringmaster
