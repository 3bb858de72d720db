// SPDX-License-Identifier: GPL-3.0-or-later
// Brings a write that this node has received to its coordinator (coordinator_choice.h), and the result back.
//
// A write is forwarded once, with its deadline, and never resent, because a resent write could be applied
// twice. Only a write that was refused unwritten goes to another node: during a change of the ring, or by a
// primary whose disk is full or whose copy is damaged. A write whose deadline passes or whose link breaks
// fails as one that may exist.
//
// Single-threaded.
#pragma once

#include "nodecore/engine/request/admission.h"
#include "nodecore/engine/request/batches/shared_deadline.h"
#include "nodecore/engine/request/missed_writes.h"
#include "nodecore/engine/request/replica_probes.h"

#include <map>
#include <optional>
#include <vector>

namespace ringmaster {

class Forwarder {
public:
    // The references must outlive the forwarder.
    struct Ports {
        const OperationPorts& node;
        Timers& timers;
        wire::RequestIds& ids;
        LargeRequests& largeWrites;
        MissedWrites& missed;
        const ReplicaRanking& ranking;
        ReplicaProbes& probes;
        WriteStep coordinate; // this node turns out to be the coordinator
        WriteStep beginAnew;  // as if the write had just been admitted
    };
    explicit Forwarder(Ports ports)
        : m_ports(std::move(ports))
    {}

    // REQUIRES: the write is admitted, and its quorums are valid.
    void forward(PendingWrite&& write);
    // Takes over a write without admitting it, if the first primary is another node and able; or returns
    // false, and leaves the write as it is. REQUIRES: isForFirstPrimary(), and valid quorums.
    [[nodiscard]] bool tryForwardAtOnce(PendingWrite& write);

    void handle(NodeId from, const wire::ForwardReply& reply);
    // Tells a coordinator whether the write is still awaited; see late_overwrites.h.
    void answerCheck(NodeId from, wire::RequestId id) const;
    void linkLost(NodeId node);
    // True if a write that was forwarded to the node waits for its answer.
    bool awaits(NodeId node) const;

private:
    // A write that waits for its coordinator's reply.
    struct Sent {
        NodeId to;
        quint64 subject = 0;
        MonoTime at;
        PendingWrite write;                   // without a permit, and so without a large body
        bool isWhole = true;                  // the body is kept, so the write can begin anew
        std::optional<quint64> changingRings; // their digest
        std::vector<NodeId> damagedPrimaries; // that have refused it before
    };

    // Takes over the write; or sends nothing, says why, and leaves the write as it is.
    [[nodiscard]] std::expected<void, MissingReason> send(NodeId to, PendingWrite& write,
                                                          const std::vector<NodeId>& damagedPrimaries = {});
    void forwardToFirstAble(PendingWrite&& write, const std::vector<NodeId>& damagedPrimaries = {});
    void beginAnewIfRefusedAsFull(PendingWrite& write);
    void beginAnewAfterStop(PendingWrite&& write);
    void beginAnewInNextRing(Sent&& sent, RequestResult<PutResponse> refusal);
    // Returns false, and leaves the write as it is, if no other primary could coordinate it.
    bool tryForwardPastDamage(Sent& sent);
    void expire();
    void giveUp(const std::vector<wire::RequestId>& ids, ErrorCode code, const QString& whatHappened);
    MonoTime now() const { return m_ports.node.clock.now(); }

    const Ports m_ports;
    std::map<wire::RequestId, Sent> m_sent;
    SharedDeadline m_deadline{m_ports.timers, [this] { expire(); }};
};

} // namespace ringmaster
