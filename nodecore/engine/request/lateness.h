// SPDX-License-Identifier: GPL-3.0-or-later
// Tells whether a request's budget has run out, without synchronised clocks.
//
// A Budget carries the sender's monotonic time of sending. The difference to the receiver's clock is smallest
// for a request that arrived without delay. A larger difference is time that the request spent in buffers, or
// while one of the processes was suspended.
//
// The estimate errs towards "in time": if all recent requests were delayed, none of them counts as overdue.
// It adapts to clocks that drift or stop (a suspended machine) within two windows. Time is passed in.
#pragma once

#include "nodecore/base/types.h"
#include "nodecore/engine/wire/message.h"

#include <map>

namespace ringmaster {

class Lateness {
public:
    static constexpr Duration window = std::chrono::seconds(10);
    // Older differences are ignored: two clocks may drift apart by a second per hour.
    static constexpr Duration memory = std::chrono::seconds(60);
    // Tolerance for clock drift and for rounding to milliseconds.
    static constexpr Duration margin = std::chrono::milliseconds(20);

    // Call when a request from peer is about to be processed. Returns how long ago its budget ran out; zero
    // or negative if it has time left.
    Duration overdue(NodeId peer, wire::Budget budget, MonoTime now);
    // Call when a new link to peer opens: the peer may have restarted, with another clock.
    void forget(NodeId peer) { m_peers.erase(peer); }

private:
    struct Peer {
        MonoTime windowBegan;
        Duration least{0};       // in the current window
        Duration leastOfLast{0}; // in the previous window
    };
    std::map<NodeId, Peer> m_peers;
};

} // namespace ringmaster
