// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/membership/exchange/peer_conditions.h"

namespace ringmaster {

void PeerConditions::linked(const Hello& peer)
{
    Peer added;
    added.process = peer.process;
    m_peers[peer.node] = added;
}

void PeerConditions::reported(NodeId peer, StoreCondition condition)
{
    if (const auto found = m_peers.find(peer); found != m_peers.end())
        found->second.reported = condition;
}

std::optional<StoreCondition> PeerConditions::conditionOf(const Peer& peer, const Member* record)
{
    if (peer.reported != StoreCondition::Complete)
        return peer.reported;
    // If the record is unfilled, the peer has yet to report why.
    if (record == nullptr || record->process != peer.process || record->isUnfilled)
        return std::nullopt;
    return StoreCondition::Complete;
}

std::vector<NodeId> PeerConditions::refresh(const MemberTable& table, MonoTime now)
{
    std::vector<NodeId> changed;
    for (auto& [id, peer] : m_peers) {
        const std::optional<StoreCondition> condition = conditionOf(peer, table.find(id));
        if (condition == peer.condition)
            continue;
        peer.condition = condition;
        peer.since = now;
        if (condition)
            changed.push_back(id);
    }
    return changed;
}

std::optional<StoreCondition> PeerConditions::since(NodeId peer, MonoTime began) const
{
    const auto found = m_peers.find(peer);
    return found != m_peers.end() && found->second.since <= began ? found->second.condition : std::nullopt;
}

std::optional<StoreCondition> PeerConditions::now(NodeId peer) const
{
    const auto found = m_peers.find(peer);
    return found != m_peers.end() ? found->second.condition : std::nullopt;
}

} // namespace ringmaster
