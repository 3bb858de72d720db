// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/request/replica_ranking.h"

#include <algorithm>
#include <utility>

namespace ringmaster {

namespace {

constexpr Duration unknownTime = std::chrono::hours(1);

// The margins cover the jitter of busy machines and of a local network.
bool isClearlySlower(Duration time, Duration other)
{
    return time > other + other / 2 + std::chrono::microseconds(500);
}

} // namespace

void ReplicaRanking::Peer::add(Duration time)
{
    if (latest.size() == answersKept)
        latest.remove(0);
    latest.append(time);
    auto sorted = latest;
    std::ranges::sort(sorted);
    median = sorted[(sorted.size() - 1) / 2];
}

void ReplicaRanking::asked(NodeId peer, wire::RequestId id, MonoTime now)
{
    Peer& known = m_peers[peer];
    if (known.isAwaited(now))
        return;
    if (!known.awaited.isNone())
        known = Peer(); // the times from before its silence no longer hold
    known.awaited = id;
    known.askedAt = now;
}

void ReplicaRanking::answered(NodeId peer, wire::RequestId id, MonoTime now)
{
    const auto found = m_peers.find(peer);
    if (found == m_peers.end() || id.isNone() || found->second.awaited != id)
        return;
    found->second.awaited = {};
    found->second.add(now - found->second.askedAt);
}

std::optional<Duration> ReplicaRanking::usualTime(NodeId peer) const
{
    const auto found = m_peers.find(peer);
    return found == m_peers.end() ? std::nullopt : found->second.median;
}

Duration ReplicaRanking::expectedTime(NodeId peer, MonoTime now) const
{
    const auto found = m_peers.find(peer);
    if (found == m_peers.end() || !found->second.median)
        return unknownTime;
    const Peer& known = found->second;
    const Duration waited = known.awaited.isNone() ? Duration::zero() : now - known.askedAt;
    return waited >= *known.median + silentAfter ? waited : *known.median;
}

void ReplicaRanking::sort(std::span<NodeId> peers, MonoTime now)
{
    if (now >= m_turnEnds) {
        ++m_turn;
        m_turnEnds = now + turnLength;
    }
    std::ranges::sort(peers, {}, [&](NodeId peer) { return expectedTime(peer, now); });
    for (auto first = peers.begin(); first != peers.end();) {
        const Duration best = expectedTime(*first, now);
        const auto slower = std::find_if(first + 1, peers.end(), [&](NodeId peer) {
            return isClearlySlower(expectedTime(peer, now), best);
        });
        std::sort(first, slower);
        std::rotate(first, first + m_turn % (slower - first), slower);
        first = slower;
    }
}

bool ReplicaRanking::isOutpaced(NodeId peer, std::span<const NodeId> others, MonoTime now) const
{
    const Duration time = expectedTime(peer, now);
    return std::ranges::any_of(others,
                               [&](NodeId other) { return isClearlySlower(time, expectedTime(other, now)); });
}

bool ReplicaRanking::needsProbe(NodeId peer, MonoTime now) const
{
    const auto found = m_peers.find(peer);
    return found == m_peers.end() ||
           (!found->second.isAwaited(now) && now - found->second.askedAt >= probeInterval);
}

} // namespace ringmaster
