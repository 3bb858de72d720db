// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/owners/named_exceptions.h"

#include "tests/sim/copies.h"
#include "tests/sim/trace.h"

#include <algorithm>

namespace ringmaster::sim {

using namespace std::chrono_literals;

NamedExceptions::NamedExceptions(VirtualCluster& cluster, Duration timeout)
    : m_cluster(cluster)
    , m_timeout(timeout)
{
    for (int node = 0; node < cluster.size(); ++node)
        m_ids.push_back(nodeIdOf(node));
}

void NamedExceptions::watchUntil(MonoTime end)
{
    look();
    if (m_cluster.queue().now() < end)
        m_cluster.queue().after(20ms, [this, end] { watchUntil(end); });
}

void NamedExceptions::look()
{
    for (int from = 0; from < m_cluster.size(); ++from) {
        if (!m_cluster.isUp(from))
            continue;
        const std::vector<MemberReach> reach = m_cluster.node(from).status().reach();
        for (int to = 0; to < m_cluster.size(); ++to) {
            const auto member = std::ranges::find(reach, m_ids[size_t(to)], &MemberReach::node);
            if (!m_cluster.isUp(to) || member == reach.end() || !member->isUp)
                m_lastApart[{m_ids[size_t(from)], to}] = m_cluster.queue().now();
        }
    }
}

void NamedExceptions::storeLost(int node)
{
    for (const NodeId from : m_ids)
        m_lastApart[{from, node}] = m_cluster.queue().now();
}

bool NamedExceptions::isPrimary(int node, const Key& key) const
{
    return m_cluster.isUp(node) && !m_cluster.node(node).status().ring().isEmpty() &&
           m_cluster.node(node).status().ring().isPrimary(m_ids[size_t(node)], slotOf(Partitioner::Md5, key));
}

NamedExceptions::Outset NamedExceptions::outsetOf(const Key& key, const std::vector<EarlierWrite>& earlier)
{
    Outset outset{m_cluster.queue().now()}; // before the look, which takes a moment of virtual time
    look();
    const std::vector<Copy> copies = durableCopies(m_cluster, key);
    if (copies.empty()) // the key is new, or has been reaped
        return outset;
    for (const EarlierWrite& write : earlier) {
        std::set<int>& holders = outset.holders.emplace_back();
        for (const Copy& copy : copies) {
            if (!copy.set.context().covers(write.dot))
                continue;
            if (copy.isHint)
                outset.awaitsHints |= write.neededFallbacks;
            else if (copy.set.isSound() && isPrimary(copy.node, key))
                holders.insert(copy.node);
        }
    }
    return outset;
}

NamedException NamedExceptions::exceptionFor(const Outset& outset, NodeId coordinator)
{
    look();
    // A node that is silent for half of a request's time counts as unreachable.
    const bool hasWaited = m_cluster.queue().now() - outset.time >= m_timeout / 2 - 1ms;
    const auto isCoordinator = [&](int node) { return m_ids[size_t(node)] == coordinator; };
    const auto isReached = [&](int node) {
        return m_lastApart[{coordinator, node}] < outset.time && (!hasWaited || isCoordinator(node));
    };
    NamedException exception = NamedException::None;
    for (const std::set<int>& holders : outset.holders) {
        if (outset.awaitsHints && std::ranges::none_of(holders, isCoordinator))
            return NamedException::Fallbacks;
        if (std::ranges::none_of(holders, isReached))
            exception = NamedException::Split;
    }
    return exception;
}

} // namespace ringmaster::sim
