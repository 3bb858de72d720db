// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/ring/ring_view.h"

#include "nodecore/engine/ring/common_ranges.h"

#include <algorithm>
#include <iterator>
#include <set>

namespace ringmaster {

namespace {

quint64 digestOf(const HashRing& ring, const Replication& replication)
{
    const quint64 quorums = quint64(replication.readQuorum) << 8 | quint64(replication.writeQuorum);
    return ring.digestNumber() + quorums;
}

// Not symmetric, because a change and its reversal must differ.
quint64 combined(quint64 current, quint64 next)
{
    return current * 31 + next;
}

} // namespace

RingView::RingView(HashRing unchanging, const Replication& now)
    : m_current(std::move(unchanging))
    , m_now(now)
    , m_later(now)
    , m_nodes(m_current.nodes())
{
    const quint64 digest = digestOf(m_current, now);
    m_digest = combined(digest, digest);
}

RingView::RingView(HashRing current, HashRing next, const Replication& now, const Replication& later)
    : RingView(std::move(current), now)
{
    if (next.digestNumber() == m_current.digestNumber() && now == later)
        return;
    m_isChanging = true;
    m_later = later;
    m_digest = combined(digestOf(m_current, now), digestOf(next, later));
    m_next = std::move(next);
    m_nodes.clear();
    std::set_union(m_current.nodes().begin(), m_current.nodes().end(), m_next.nodes().begin(),
                   m_next.nodes().end(), std::back_inserter(m_nodes));
    findReceivers();
}

void RingView::findReceivers()
{
    std::set<NodeId> nodes;
    for (const Slot slot : tokenSlots(m_current, m_next)) {
        for (const NodeId node : needsEveryNode() ? m_next.preferenceList(slot) : incoming(slot)) {
            m_awaited.push_back({slot, node});
            nodes.insert(node);
        }
    }
    m_catchingUp.assign(nodes.begin(), nodes.end());
}

std::vector<Slot> RingView::toCatchUp(NodeId node) const
{
    std::vector<Slot> slots;
    for (const Awaited& awaited : m_awaited) {
        if (awaited.node == node)
            slots.push_back(awaited.slot);
    }
    return slots;
}

std::vector<NodeId> RingView::incoming(Slot slot) const
{
    std::vector<NodeId> nodes;
    if (!m_isChanging)
        return nodes;
    for (const NodeId node : m_next.preferenceList(slot)) {
        if (!m_current.isPrimary(node, slot))
            nodes.push_back(node);
    }
    return nodes;
}

} // namespace ringmaster
