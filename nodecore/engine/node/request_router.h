// SPDX-License-Identifier: GPL-3.0-or-later
// Passes a request for a key, from a client or a peer, to the Coordinator or to StrictKeys. A write first
// waits while another node has the turn on its key. A forwarded request may also wait as one of the
// EarlyRequests.
#pragma once

#include "nodecore/engine/node/early_requests.h"
#include "nodecore/engine/node/inbox.h"
#include "nodecore/engine/request/coordinator.h"
#include "nodecore/engine/request/key_turns.h"
#include "nodecore/engine/strict/strict_keys.h"

#include <vector>

namespace ringmaster {

class RequestRouter {
public:
    // All must outlive this object.
    struct Ports {
        const Clock& clock;
        Timers& timers;
        Transport& transport;
        const PeerDirectory& peers;
        const Replica& replica;
        const Inbox& inbox;
        Coordinator& coordinator;
        strict::StrictKeys& strictKeys;
    };
    explicit RequestRouter(const Ports& ports)
        : m_ports(ports)
        , m_turns({ports.clock, ports.timers, ports.transport, ports.peers})
        , m_early({ports.clock, ports.timers, ports.peers, ports.replica})
    {}

    void get(GetRequest&& request, GetCallback&& done);
    // Does not wait for a turn.
    void put(PutRequest&& request, PutCallback&& done);
    void putInTurn(PutRequest&& request, PutCallback&& done);
    void handleInTurn(NodeId from, wire::ForwardRequest&& request);
    void handleInTurn(NodeId from, wire::LeadRequest&& request);

    KeyTurns& turns() { return m_turns; }
    // Returns for each key whether a running request forbids reaping it.
    std::vector<bool> areInFlight(const std::vector<Key>& keys);

private:
    void beforeOverwrite(const Key& key);

    Ports m_ports;
    KeyTurns m_turns;
    EarlyRequests m_early;
};

} // namespace ringmaster
