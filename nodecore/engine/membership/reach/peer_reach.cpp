// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/membership/reach/peer_reach.h"

#include <utility>

namespace ringmaster {

bool PeerReach::linkUp(NodeId peer, MonoTime now)
{
    Peer& known = m_peers[peer];
    known.isLinked = true;
    known.lastTimed = now;
    return heard(peer);
}

bool PeerReach::linkDown(NodeId peer, MonoTime now)
{
    Peer& known = m_peers[peer];
    const bool wasReachable = known.isReachable();
    known.isLinked = known.answers = known.hasAnnouncedStop = false;
    known.waitsSince.reset();
    known.roundTrips = {};
    if (wasReachable)
        known.unreachableSince = now;
    return wasReachable;
}

bool PeerReach::stops(NodeId peer, MonoTime now)
{
    const auto [entry, isNew] = m_peers.try_emplace(peer);
    Peer& known = entry->second;
    const bool wasReachable = known.isReachable();
    known.hasAnnouncedStop = true;
    if (isNew || wasReachable)
        known.unreachableSince = isNew ? m_since : now;
    return wasReachable;
}

bool PeerReach::heard(NodeId peer)
{
    const auto found = m_peers.find(peer);
    if (found == m_peers.end() || !found->second.isLinked)
        return false;
    found->second.waitsSince.reset();
    return !std::exchange(found->second.answers, true) && found->second.isReachable();
}

void PeerReach::sent(NodeId peer, MonoTime now)
{
    const auto found = m_peers.find(peer);
    if (found != m_peers.end() && found->second.isLinked && !found->second.waitsSince)
        found->second.waitsSince = now;
}

void PeerReach::timed(NodeId peer, Duration roundTrip, MonoTime now)
{
    if (const auto found = m_peers.find(peer); found != m_peers.end()) {
        found->second.roundTrips = {roundTrip, found->second.roundTrips.front()};
        found->second.lastTimed = now;
    }
}

void PeerReach::setSuspect(NodeId peer, bool isSuspect)
{
    const auto [entry, isNew] = m_peers.try_emplace(peer);
    if (isNew)
        entry->second.unreachableSince = m_since;
    entry->second.isSuspect = isSuspect;
}

void PeerReach::wasSuspended(Duration by)
{
    for (auto& [id, peer] : m_peers) {
        if (peer.waitsSince)
            peer.waitsSince = *peer.waitsSince + by;
    }
}

bool PeerReach::isOverdue(const Peer& peer, MonoTime now)
{
    return peer.waitsSince && now - *peer.waitsSince >= (peer.isSuspect ? suspectLimit : silenceLimit);
}

std::vector<NodeId> PeerReach::findUnresponsive(MonoTime now)
{
    std::vector<NodeId> silent;
    for (auto& [id, peer] : m_peers) {
        if (!peer.answers || !isOverdue(peer, now))
            continue;
        if (peer.isReachable())
            peer.unreachableSince = *peer.waitsSince;
        peer.answers = false;
        silent.push_back(id);
    }
    return silent;
}

std::vector<NodeId> PeerReach::peersToAsk(MonoTime now, size_t most)
{
    m_isTimingTurn = !m_isTimingTurn;
    bool isOneTimed = !m_isTimingTurn;
    std::vector<NodeId> asked;
    auto next = m_peers.upper_bound(m_lastAsked);
    for (size_t i = 0; i < m_peers.size() && asked.size() < most; ++i, ++next) {
        if (next == m_peers.end())
            next = m_peers.begin();
        const auto& [id, peer] = *next;
        if (!peer.isLinked)
            continue;
        const bool isLate = peer.waitsSince && now - *peer.waitsSince >= askAfter;
        const bool isInDoubt =
            peer.isSuspect || !peer.isReachable() || isLate || peer.roundTrips.front() >= lagLimit;
        const bool isItsTurn = !isOneTimed && now - peer.lastTimed >= askAfter;
        if (!isInDoubt && !isItsTurn)
            continue;
        asked.push_back(id);
        if (isItsTurn && !isInDoubt) {
            isOneTimed = true;
            m_lastAsked = id;
        }
    }
    return asked;
}

bool PeerReach::isLinked(NodeId peer) const
{
    const auto found = m_peers.find(peer);
    return found != m_peers.end() && found->second.isLinked;
}

bool PeerReach::isReachable(NodeId peer) const
{
    const auto found = m_peers.find(peer);
    return found != m_peers.end() && found->second.isReachable();
}

bool PeerReach::isLagging(NodeId peer) const
{
    const auto found = m_peers.find(peer);
    return found != m_peers.end() && found->second.isLagging();
}

bool PeerReach::isStopping(NodeId peer) const
{
    const auto found = m_peers.find(peer);
    return found != m_peers.end() && found->second.answers && found->second.hasAnnouncedStop;
}

Duration PeerReach::unreachableFor(NodeId peer, MonoTime now) const
{
    const auto found = m_peers.find(peer);
    if (found == m_peers.end())
        return now - m_since;
    return found->second.isReachable() ? Duration{0} : now - found->second.unreachableSince;
}

std::vector<NodeId> PeerReach::linked() const
{
    std::vector<NodeId> peers;
    for (const auto& [id, peer] : m_peers) {
        if (peer.isLinked)
            peers.push_back(id);
    }
    return peers;
}

} // namespace ringmaster
