// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/node/readiness.h"

#include <algorithm>

namespace ringmaster {

bool Readiness::isServing() const
{
    const bool serves = !refusalOfClients() && m_ports.membership.own().state == MemberState::Ready &&
                        !m_ports.membership.secrets().isEmpty() && awaited().empty() &&
                        !m_ports.peers.whyNotToAcknowledge() &&
                        m_ports.store.health().state != StoreHealth::State::Failed;
    m_hasServed |= serves;
    return serves;
}

std::vector<NodeId> Readiness::awaited() const
{
    if (!m_isStarting || m_hasServed)
        return {};
    if (reachesQuorum())
        return m_ports.membership.unreachableButAlive();
    std::vector<NodeId> nodes = m_ports.peers.rings().nodes();
    std::erase_if(nodes, [this](NodeId node) { return m_ports.peers.isReachable(node); });
    return nodes;
}

std::optional<Error> Readiness::refusalOfClients() const
{
    if (const std::optional<QString> why = m_ports.membership.whyStoreIsWithheld())
        return Error{ErrorCode::Unavailable, *why};
    if (const std::optional<QString> why = m_ports.membership.refusedByMembers())
        return Error{
            ErrorCode::Unavailable,
            QStringLiteral("No member of the cluster accepts this node, so it serves nothing; nothing "
                           "was read or written. Ask another node. %1")
                .arg(*why)};
    if (m_isStarting && !m_ports.membership.hasMetMembers())
        return Error{
            ErrorCode::Unavailable,
            QStringLiteral("This node has just started and has not met any other member yet; nothing "
                           "was read or written. Try again in a moment, or ask another node.")};
    return std::nullopt;
}

bool Readiness::reachesQuorum() const
{
    const std::vector<NodeId>& nodes = m_ports.peers.ring().nodes();
    const auto reachable = std::count_if(nodes.begin(), nodes.end(),
                                         [this](NodeId node) { return m_ports.peers.isReachable(node); });
    const Replication& now = m_ports.membership.settings().now;
    const auto needed = static_cast<size_t>(now.largerQuorum());
    return static_cast<size_t>(reachable) >= std::min(nodes.size(), needed);
}

std::optional<Error> Readiness::refusalOfRequests() const
{
    const std::optional<Error> refusal = refusalOfClients();
    return refusal ? refusal : m_ports.peers.whyNotToAcknowledge();
}

} // namespace ringmaster
