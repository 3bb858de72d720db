// SPDX-License-Identifier: GPL-3.0-or-later
// Holds forwarded requests that reach a starting node before it has its links.
//
// A peer forwards to this node as soon as their own link is up. The links with the key's other primaries
// follow within moments, so a request waits for them instead of missing its quorum. No guarantee rests on
// that: a request that cannot wait is handled at once.
#pragma once

#include "nodecore/base/env/clock.h"
#include "nodecore/base/env/timers.h"
#include "nodecore/engine/ring/peer_directory.h"
#include "nodecore/engine/storage/replica.h"
#include "nodecore/engine/wire/message.h"

#include <chrono>
#include <functional>
#include <vector>

namespace ringmaster {

class EarlyRequests {
public:
    // Counted from the node's start. Primaries that are down delay no request beyond this.
    static constexpr Duration linksExpectedWithin = std::chrono::seconds(1);
    // A request with no more time than this is not held, or not any longer.
    static constexpr Duration timeToCoordinate = std::chrono::milliseconds(500);
    static constexpr qsizetype maxHeldBytes = qsizetype{16} * 1024 * 1024;

    // All must outlive this object.
    struct Ports {
        const Clock& clock;
        Timers& timers;
        const PeerDirectory& peers;
        const Replica& replica;
    };
    explicit EarlyRequests(const Ports& ports)
        : m_ports(ports)
        , m_holdsUntil(ports.clock.now() + linksExpectedWithin)
    {}

    bool shouldHold(const wire::ForwardRequest& request) const;
    // Calls handle later, with the wait taken off the budget; or never, if the node has stood still until the
    // sender gave up.
    using Handle = std::function<void(wire::ForwardRequest)>;
    void hold(wire::ForwardRequest request, Handle handle);

private:
    struct Held {
        wire::ForwardRequest request;
        MonoTime deadline;
        Handle handle;
    };

    bool isEarly(const wire::ForwardRequest& request, Duration timeLeft) const;
    void releaseSoon();
    void release();

    Ports m_ports;
    MonoTime m_holdsUntil;
    std::vector<Held> m_held; // in the order of arrival
    qsizetype m_heldBytes = 0;
};

} // namespace ringmaster
