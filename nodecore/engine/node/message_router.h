// SPDX-License-Identifier: GPL-3.0-or-later
// Hands each message from a peer to the part of the node that it is for, unless it is outdated or overdue.
#pragma once

#include "nodecore/engine/request/lateness.h"
#include "nodecore/engine/wire/message.h"

namespace ringmaster {

class StoreReader;
struct NodeParts;

class MessageRouter {
public:
    // parts: must outlive this object.
    explicit MessageRouter(NodeParts& parts)
        : m_parts(parts)
    {}

    // Reads what dispatch() will read; see Preloader.
    void rehearse(StoreReader& reader, const wire::Message& message) const;
    // Returns false if the link must be closed.
    bool dispatch(NodeId from, wire::Message&& message);
    void linkUp(NodeId peer) { m_lateness.forget(peer); }
    quint64 overdueRequests() const { return m_overdueRequests; }

private:
    // Reports each set in the message to the reaper before the message is handled.
    void guardAgainst(const wire::Message& message);
    // Returns how long ago the request's budget ran out, and gives a forwarded write its times.
    template <class Request>
    Duration noteDelay(NodeId from, Request& request);
    // Counts and refuses a request whose deadline has passed.
    template <class Request>
    bool refusedAsOverdue(NodeId from, Request& request);

    NodeParts& m_parts;
    Lateness m_lateness;
    quint64 m_overdueRequests = 0;
};

} // namespace ringmaster
