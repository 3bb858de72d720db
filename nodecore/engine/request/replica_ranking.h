// SPDX-License-Identifier: GPL-3.0-or-later
// Ranks peers by how fast they answer reads, for every request that may choose among a key's replicas.
//
// A peer's usual time is the median of its last five answers, so one hiccup changes nothing, and a lasting
// change shows after three. Only one request to a peer is timed at once, so a stall counts once at any rate.
// ReplicaProbes keeps the times of peers fresh that no read chooses.
//
// A plain value; the time is passed in.
#pragma once

#include "nodecore/base/types.h"
#include "nodecore/engine/wire/request_id.h"

#include <QVarLengthArray>

#include <chrono>
#include <map>
#include <optional>
#include <span>

namespace ringmaster {

class ReplicaRanking {
public:
    // A peer whose answer is this overdue counts as slow before the answer arrives.
    static constexpr Duration silentAfter = std::chrono::milliseconds(50);
    // After this time the answer counts as lost, and the next request is timed.
    static constexpr Duration lostAfter = std::chrono::seconds(5);
    // A peer that has become fast is chosen again after three of these intervals.
    static constexpr Duration probeInterval = std::chrono::milliseconds(250);
    // Equals take turns by time, because a peer that gets several requests in a row needs less time for each.
    static constexpr Duration turnLength = std::chrono::milliseconds(20);

    void asked(NodeId peer, wire::RequestId id, MonoTime now);
    // Ignores the answers to requests that are not timed.
    void answered(NodeId peer, wire::RequestId id, MonoTime now);
    void forget(NodeId peer) { m_peers.erase(peer); }

    // Puts the fastest peers first, and those without a time last. Equally fast peers take turns.
    void sort(std::span<NodeId> peers, MonoTime now);
    // True if one of the others is clearly faster than the peer.
    bool isOutpaced(NodeId peer, std::span<const NodeId> others, MonoTime now) const;
    std::optional<Duration> usualTime(NodeId peer) const;
    bool needsProbe(NodeId peer, MonoTime now) const;

private:
    static constexpr qsizetype answersKept = 5;
    struct Peer {
        QVarLengthArray<Duration, answersKept> latest; // the oldest first
        std::optional<Duration> median;
        wire::RequestId awaited; // none after the answer
        MonoTime askedAt;

        bool isAwaited(MonoTime now) const { return !awaited.isNone() && now - askedAt < lostAfter; }
        void add(Duration time);
    };

    Duration expectedTime(NodeId peer, MonoTime now) const;

    std::map<NodeId, Peer> m_peers;
    qint64 m_turn = 0;
    MonoTime m_turnEnds;
};

} // namespace ringmaster
