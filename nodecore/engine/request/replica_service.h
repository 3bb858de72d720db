// SPDX-License-Identifier: GPL-3.0-or-later
// Answers read, write and listing requests from other nodes with this node's replica and hints.
#pragma once

#include "nodecore/base/env/clock.h"
#include "nodecore/base/env/transport.h"
#include "nodecore/engine/request/large_requests.h"
#include "nodecore/engine/request/strict_share.h"
#include "nodecore/engine/ring/peer_directory.h"
#include "nodecore/engine/storage/replica.h"
#include "nodecore/engine/wire/message.h"

namespace ringmaster {

class ReplicaService {
public:
    // A large answer waits until the link to the peer has at most this many bytes queued.
    static constexpr qint64 maxQueuedBytes = 4 * 1024 * 1024;

    // A delta is small, so one read of a socket may bring hundreds. When those of one turn have rebuilt so
    // many bytes, this node asks for whole sets, which arrive at the pace of the link.
    static constexpr qsizetype maxRebuiltBytesInTurn = 16 * 1024 * 1024;

    // All must outlive the service.
    struct Ports {
        const Clock& clock;
        Timers& timers;
        LargeRequests& admission; // keeps large reads from blocking the node's thread
        Replica& replica;
        HintStore& hints;
        Store& store;
        Transport& transport;
        const PeerDirectory& peers;
        StrictShare strict = {};
    };
    explicit ReplicaService(Ports ports)
        : m_ports(std::move(ports))
    {}

    void handle(NodeId from, const wire::ReadRequest& request);
    void handle(NodeId from, const wire::WriteRequest& request);
    void handle(NodeId from, const wire::KeysRequest& request);
    void handle(NodeId from, const wire::ReadBatchRequest& request);
    void handle(NodeId from, const wire::WriteBatchRequest& request);

    // Answers a request whose budget has run out with an error, and does nothing else. A sender
    // that still waits need not wait for its own deadline then.
    void refuseOverdue(NodeId from, const wire::ReadRequest& request);
    void refuseOverdue(NodeId from, const wire::WriteRequest& request);
    void refuseOverdue(NodeId from, const wire::WriteBatchRequest& request);
    void refuseOverdue(NodeId from, const wire::KeysRequest& request);
    void refuseOverdue(NodeId from, const wire::ForwardRequest& request);

private:
    void admitRead(MonoTime deadline, NodeId from, const wire::ReadRequest& request);
    void waitForRoom(MonoTime deadline, NodeId from, const wire::ReadRequest& request);
    void answer(NodeId from, const wire::ReadRequest& request, bool hasWaited = false);
    Result<DecodedSet> receive(const wire::WriteRequest& request);
    void mergeAsPrimary(NodeId from, const wire::WriteRequest& request, Store::WriteDone answer);
    bool hasLaterWritesOf(NodeId from, const wire::WriteRequest& request, const SiblingSet& fresh) const;
    void refuseAsOvertaken(NodeId from, const wire::WriteRequest& request,
                           const std::function<void(const Result<void>&)>& answer);
    void reply(NodeId to, const wire::Message& message);

    // An error if this node is not a replica of the key. The sender sees an older ring, and must not count
    // us.
    std::optional<Error> whyNotReplica(Slot ofKey) const;
    // An error if this node is not a replica of all slots from first to last.
    std::optional<Error> whyNotReplica(Slot first, Slot last) const;
    // An error if this node is not on the ring: its hints would never be handed off, or would keep it from
    // leaving.
    std::optional<Error> whyNoHintsKept() const;

    Ports m_ports;
    qsizetype m_rebuiltBytes = 0; // in this turn
};

} // namespace ringmaster
