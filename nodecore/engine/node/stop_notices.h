// SPDX-License-Identifier: GPL-3.0-or-later
// Lets a node stop without failing the writes that its peers have forwarded to it.
//
// The node announces its stop. A peer then treats the node as unreachable for new requests, and releases it
// once no forwarded request waits for its answer. The announcement is repeated until then, so the peer needs
// no bookkeeping. An announcement and a release hold only for their link. Reads and copies of writes need no
// release, because any other replica can take the node's place. See also request/forwarder.cpp.
#pragma once

#include "nodecore/base/env/clock.h"
#include "nodecore/base/env/timers.h"
#include "nodecore/base/env/transport.h"
#include "nodecore/engine/membership/membership.h"
#include "nodecore/engine/wire/message.h"

#include <chrono>
#include <functional>
#include <set>
#include <utility>

namespace ringmaster {

class StopNotices {
public:
    static constexpr Duration repeatAfter = std::chrono::milliseconds(10);

    // All must outlive this object.
    struct Ports {
        const Clock& clock;
        Timers& timers;
        Transport& transport;
        Membership& membership;
    };
    // hasForwardedTo: a request that this node has forwarded to the peer is not answered yet.
    StopNotices(const Ports& ports, std::function<bool(NodeId)> hasForwardedTo)
        : m_ports(ports)
        , m_hasForwardedTo(std::move(hasForwardedTo))
    {}

    // Cannot be taken back. Further calls do nothing.
    void announce();
    // True after announce(), when every reachable peer has released this node.
    bool isReleased() const;

    void handle(NodeId from, const wire::StopNotice& notice);
    void linkLost(NodeId peer) { m_releasedBy.erase(peer); }

private:
    void repeat();
    void send(NodeId to, wire::StopNotice::Step step);

    Ports m_ports;
    std::function<bool(NodeId)> m_hasForwardedTo;
    bool m_isAnnounced = false;
    std::set<NodeId> m_releasedBy;
};

} // namespace ringmaster
