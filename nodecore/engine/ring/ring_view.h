// SPDX-License-Identifier: GPL-3.0-or-later
// The current ring and, while a member joins, leaves or moves or N, R or W change, the next ring.
//
// Until the change is complete, both rings count, as in joint consensus (Ongaro, Ousterhout 2014, section 6):
// each read and write needs a quorum in both. So two nodes always have a replica in common, even if only one
// of them knows of the change. An immutable value.
#pragma once

#include "nodecore/engine/ring/hash_ring.h"
#include "nodecore/engine/ring/replication.h"

#include <algorithm>

namespace ringmaster {

class RingView {
public:
    RingView() = default;
    explicit RingView(HashRing unchanging, const Replication& now = {});
    // now and later: N, R and W of the current and the next ring. Their N must equal replicas() of the ring.
    RingView(HashRing current, HashRing next, const Replication& now = {}, const Replication& later = {});

    const HashRing& current() const { return m_current; }
    // Equal to current() if nothing changes.
    const HashRing& next() const { return m_isChanging ? m_next : m_current; }
    bool isChanging() const { return m_isChanging; }
    const Replication& replication() const { return m_now; }
    const Replication& nextReplication() const { return m_later; }
    // True if N, R or W change so that reads with one setting may miss writes with the other. Then every node
    // has to receive the data of all its slots before the change can end.
    bool needsEveryNode() const { return !meet(m_now, m_later); }

    // Returns true if the node is a replica of the slot in the current or the next ring.
    bool holds(NodeId node, Slot slot) const
    {
        return m_current.isPrimary(node, slot) || (m_isChanging && m_next.isPrimary(node, slot));
    }
    // Returns true if the change makes the node a replica of the slot, so that it has to receive the slot's
    // data.
    bool isIncoming(NodeId node, Slot slot) const
    {
        return m_isChanging && m_next.isPrimary(node, slot) && !m_current.isPrimary(node, slot);
    }
    // Returns the nodes that become replicas of the slot, in the order of the next preference list.
    std::vector<NodeId> incoming(Slot slot) const;
    // Returns the nodes that must have all data of their next slots before the change can end, ascending.
    // These are the nodes that become replicas of any slot or, if needsEveryNode(), all nodes of the next
    // ring.
    const std::vector<NodeId>& catchingUp() const { return m_catchingUp; }
    // Returns one slot for each range that the node has to receive. All slots of a range have the same
    // replicas.
    std::vector<Slot> toCatchUp(NodeId node) const;
    // The nodes of both rings, ascending.
    const std::vector<NodeId>& nodes() const { return m_nodes; }
    // Returns true if the ring is known and the node has no tokens in either ring.
    bool isOutside(NodeId node) const
    {
        return !m_nodes.empty() && !std::binary_search(m_nodes.begin(), m_nodes.end(), node);
    }

    // Equal for equal rings and settings, on every machine.
    quint64 digest() const { return m_digest; }

private:
    void findReceivers();

    HashRing m_current;
    HashRing m_next;
    Replication m_now;
    Replication m_later;
    bool m_isChanging = false;
    struct Awaited {
        Slot slot; // the last slot of a range that has the same replicas throughout, in both rings
        NodeId node;
    };
    std::vector<Awaited> m_awaited;
    std::vector<NodeId> m_catchingUp;
    std::vector<NodeId> m_nodes;
    quint64 m_digest = 0;
};

} // namespace ringmaster
