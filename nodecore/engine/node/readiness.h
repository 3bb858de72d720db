// SPDX-License-Identifier: GPL-3.0-or-later
// Decides whether a node serves clients. NodeHealth in services.h describes the answers.
#pragma once

#include "nodecore/engine/membership/membership.h"
#include "nodecore/engine/ring/peer_directory.h"
#include "nodecore/engine/storage/store.h"

#include <optional>
#include <vector>

namespace ringmaster {

class Readiness {
public:
    // All must outlive this object.
    struct Ports {
        const Membership& membership;
        const PeerDirectory& peers;
        const Store& store;
    };
    explicit Readiness(const Ports& ports)
        : m_ports(ports)
    {}

    // Call this when NodeHealth::startupBound has passed.
    void endStartup() { m_isStarting = false; }
    bool isStarting() const { return m_isStarting; }

    bool isServing() const;
    std::vector<NodeId> awaited() const;
    std::optional<Error> refusalOfClients() const;
    // Also refuses while this node must not acknowledge.
    std::optional<Error> refusalOfRequests() const;

private:
    // Returns true if enough ring members are reachable for the default quorums, or all members of a smaller
    // ring.
    bool reachesQuorum() const;

    Ports m_ports;
    bool m_isStarting = true;
    mutable bool m_hasServed = false; // isServing() has returned true, so the node awaits nobody any more
};

} // namespace ringmaster
