// SPDX-License-Identifier: GPL-3.0-or-later
// Times the replicas that no read has asked lately, so that the ReplicaRanking learns when they become fast.
//
// A probe reads a key that a client has just used, so it includes the peer's disk. It is no part of that
// client's request: nobody waits for it, and only its time counts. An idle node sends none.
//
// Single-threaded.
#pragma once

#include "nodecore/engine/request/operation.h"
#include "nodecore/engine/request/replica_ranking.h"

#include <map>

namespace ringmaster {

class ReplicaProbes {
public:
    // The references must outlive this object.
    ReplicaProbes(const OperationPorts& ports, wire::RequestIds& ids, ReplicaRanking& ranking)
        : m_ports(ports)
        , m_ids(ids)
        , m_ranking(ranking)
    {}

    // Call this after a request has been sent to the primaries of its choice.
    void probeOthers(const Key& key);
    // True if the reply with this id answers a probe.
    bool isProbe(NodeId peer, wire::RequestId id) const;
    void forget(NodeId peer) { m_latest.erase(peer); }

private:
    const OperationPorts& m_ports;
    wire::RequestIds& m_ids;
    ReplicaRanking& m_ranking;
    std::map<NodeId, wire::RequestId> m_latest;
};

} // namespace ringmaster
