// SPDX-License-Identifier: GPL-3.0-or-later
// Lists a range of slots that have the same replicas. Asks R primaries and merges their keys, so it finds
// every key that was acknowledged by W primaries. Asks another primary for each one that fails.
//
// It is a part of a KeysOperation, which passes it the events and answers the client.
#pragma once

#include "nodecore/engine/request/found_keys.h"
#include "nodecore/engine/request/operation.h"

namespace ringmaster {

// Returns the last slot of the range that begins at `first` and has the same replicas in both rings.
Slot lastWithSameReplicas(const RingView& rings, Slot first);

class RangeListing {
public:
    // request: its slots must have the same replicas.
    RangeListing(const OperationPorts& ports, Store& store, wire::KeysRequest request, OperationTime time);

    void start();
    // Returns false and changes nothing if the range does not wait for this reply from this node.
    [[nodiscard]] bool replied(NodeId from, const wire::KeysReply& reply);
    void linkLost(NodeId node);

    QuorumTally::Verdict verdict() const { return m_tally.verdict(); }
    Slot last() const { return m_request.last; }
    // Valid once the verdict is Met. The keys may end before the range does.
    const FoundKeys& keys() const { return m_keys; }
    QuorumReport report() const { return completedReport(m_tally, n(), m_ports.peers); }
    RequestFailure failureOfQuorum() const;
    RequestFailure failureAtDeadline();

private:
    void askForShortfall();
    void addReply(NodeId from, const wire::KeysReply& reply);
    int n() const;

    const OperationPorts& m_ports;
    Store& m_store;
    wire::KeysRequest m_request;
    OperationTime m_time;
    QuorumTally m_tally;
    FoundKeys m_keys;
};

} // namespace ringmaster
