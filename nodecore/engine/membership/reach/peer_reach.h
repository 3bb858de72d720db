// SPDX-License-Identifier: GPL-3.0-or-later
// Tracks which peers can answer requests now: those that are linked and do not leave a request unanswered for
// too long. The ring does not change because of this. The caller passes the time in.
//
// A peer that does not answer gets a question that any running process answers at once; so does a peer that
// lags, or that gossip reports as suspect. The other links are timed one after another, so the cost does not
// grow with their number.
#pragma once

#include "nodecore/base/types.h"

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <vector>

namespace ringmaster {

class PeerReach {
public:
    // How often to call findUnresponsive() and peersToAsk().
    static constexpr Duration beat = std::chrono::milliseconds(250);
    // How long an answer may take before the peer is asked for a sign of life. A shorter time means more
    // questions beside slow requests.
    static constexpr Duration askAfter = std::chrono::milliseconds(500);
    // A linked peer that answers nothing for this long is unreachable. With a longer limit, requests wait
    // longer for a stopped process; with a shorter one, a busy machine looks like a failure.
    static constexpr Duration silenceLimit = std::chrono::seconds(2);
    // The same limit for a peer that is suspect or down.
    static constexpr Duration suspectLimit = std::chrono::seconds(1);

    // A peer lags after two round trips in a row of this length. A write may need five before its deadline.
    static constexpr Duration lagLimit = std::chrono::milliseconds(500);

    // since: the time from which peers that were never linked count as unreachable.
    explicit PeerReach(MonoTime since)
        : m_since(since)
    {}

    // Each function returns true if the peer's reachability changed.
    bool linkUp(NodeId peer, MonoTime now);
    bool linkDown(NodeId peer, MonoTime now);
    // A message has shown that the peer hears this node.
    bool heard(NodeId peer);
    // The peer is about to stop. It stays unreachable until its link has broken and a new one is up.
    bool stops(NodeId peer, MonoTime now);
    // A message that should be answered was sent over the link.
    void sent(NodeId peer, MonoTime now);
    void timed(NodeId peer, Duration roundTrip, MonoTime now);
    void setSuspect(NodeId peer, bool isSuspect);
    // This node was suspended for this long, so answers may be waiting unread.
    void wasSuspended(Duration by);

    // Returns the peers, reachable or stopping until now, that have left a request unanswered for too long.
    std::vector<NodeId> findUnresponsive(MonoTime now);
    // Returns the peers to ask for a sign of life now, at most `most`; others follow at the next beat.
    std::vector<NodeId> peersToAsk(MonoTime now, size_t most);

    bool isLinked(NodeId peer) const;
    bool isReachable(NodeId peer) const;
    bool isLagging(NodeId peer) const;
    // True from stops() on, while the peer still answers.
    bool isStopping(NodeId peer) const;
    // Zero if the peer is reachable.
    Duration unreachableFor(NodeId peer, MonoTime now) const;
    std::vector<NodeId> linked() const; // ascending

private:
    struct Peer {
        bool isLinked = false;
        bool answers = false;
        bool isSuspect = false;
        bool hasAnnouncedStop = false;
        std::optional<MonoTime> waitsSince; // for any answer
        MonoTime lastTimed;
        std::array<Duration, 2> roundTrips = {}; // the latest first
        MonoTime unreachableSince;

        bool isReachable() const { return answers && !hasAnnouncedStop; }
        bool isLagging() const { return std::ranges::min(roundTrips) >= lagLimit; }
    };
    static bool isOverdue(const Peer& peer, MonoTime now);

    MonoTime m_since;
    std::map<NodeId, Peer> m_peers;
    NodeId m_lastAsked;
    bool m_isTimingTurn = false; // true at every second beat
};

} // namespace ringmaster
