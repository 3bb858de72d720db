// SPDX-License-Identifier: GPL-3.0-or-later
// Lists a range of slots that have the same replicas. Asks R primaries and merges their keys, so it finds
// every key that was acknowledged by W primaries. Asks another primary for each one that fails.
//
// It is a part of a KeysOperation, which passes it the events and answers the client.
#pragma once

#include "nodecore/engine/request/found_keys.h"
#include "nodecore/engine/request/operation.h"
#include "nodecore/engine/request/own_listings.h"

namespace ringmaster {

// Returns the last slot of the range that begins at `first` and has the same replicas in both rings.
Slot lastWithSameReplicas(const RingView& rings, Slot first);

class RangeListing {
public:
    // What a range does once it cannot meet its quorum.
    enum class WithoutQuorum { Stop, AskRemaining };

    // request: its slots must have the same replicas.
    RangeListing(const OperationPorts& ports, OwnListings& own, wire::KeysRequest request, OperationTime time,
                 WithoutQuorum withoutQuorum);

    void start();
    // Returns false and changes nothing if the range does not wait for this reply from this node.
    [[nodiscard]] bool replied(NodeId from, const wire::KeysReply& reply);
    void linkLost(NodeId node);

    bool isPending() const;
    bool hasQuorum() const { return m_tally.verdict() == QuorumTally::Verdict::Met; }
    Slot last() const { return m_request.last; }
    // Of the primaries that have answered. The keys may end before the range does.
    const FoundKeys& keys() const { return m_keys; }
    QuorumReport report() const { return completedReport(m_tally, n(), m_ports.peers); }
    // Stops waiting for answers, and returns the range with the primaries that are missing.
    ListingGap giveUp();
    RequestFailure failureOfQuorum() const;
    RequestFailure failureAtDeadline();

private:
    bool needsAnotherPrimary() const;
    void askForShortfall();
    void addReply(NodeId from, const wire::KeysReply& reply);
    int n() const;

    const OperationPorts& m_ports;
    OwnListings& m_own;
    wire::KeysRequest m_request;
    OperationTime m_time;
    WithoutQuorum m_withoutQuorum;
    QuorumTally m_tally;
    FoundKeys m_keys;
};

} // namespace ringmaster
