// SPDX-License-Identifier: GPL-3.0-or-later
// Writes in the usual case, with W of 2 or more and without fallbacks. The writes that one commit
// makes durable here form a batch with one deadline, whatever their preference lists. Each peer gets its
// share of the batch in one message, and sends one reply. This node keeps the hints for primaries that were
// away when a write began.
//
// This class handles no failure. It hands each affected write over to a WriteOperation, in the state which
// that operation would have reached by itself: one write after a refusal, a share after a lost link, and the
// whole batch after a change of the ring or at a deadline. The operation then gets the remaining events, so
// nothing is minted or sent twice.
//
// Single-threaded.
#pragma once

#include "nodecore/engine/request/batches/shared_deadline.h"
#include "nodecore/engine/request/batches/usual_case.h"
#include "nodecore/engine/request/trace_budget.h"
#include "nodecore/engine/request/write_operation.h"

#include <QSet>

#include <list>
#include <map>

namespace ringmaster {

class BatchedWrites {
    struct Write;

public:
    // The coordinator's running WriteOperations.
    struct Operations {
        std::function<void(wire::RequestId, WriteOperation)> add;
        // Passes an event to the operation, unless it has finished.
        std::function<void(wire::RequestId, const std::function<void(WriteOperation&)>&)> feed;
    };
    using Ticket = std::list<Write>::iterator;

    BatchedWrites(const BatchPorts& ports, Operations operations)
        : m_ports(ports)
        , m_operations(std::move(operations))
    {}

    // Takes over the request and the callback. The caller then mints the version and calls minted(). Or
    // returns nothing, and leaves both as they are.
    [[nodiscard]] std::optional<Ticket> tryBegin(PutRequest& request, OperationTime time, PutCallback& done);
    static const PutRequest& requestOf(Ticket ticket) { return ticket->request; }
    void minted(Ticket ticket, Result<MintedWrite> minted);
    // Sends the batch that waits for the end of the turn. A replica refuses a write that a later one of the
    // same key has overtaken, so call this before any other write is sent.
    void flush();

    void handle(NodeId from, const wire::WriteBatchReply& reply);
    // Call this before the WriteOperations are told.
    void linkLost(NodeId node);
    void addKeysTo(QSet<Key>& keys) const;

private:
    struct Write {
        PutRequest request;
        OperationTime time;
        PutCallback done; // null once called or handed over
        UsualCase usual;
        std::optional<MintedWrite> minted = {};
        QuorumReport report = {};       // until the client is answered
        wire::RequestId operation = {}; // to which it was handed over
        qsizetype replyCount = 0;

        bool isTraced() const { return !isUntraced(request.trace); }
        bool isHandedOver() const { return !operation.isNone(); }
        bool goesTo(NodeId peer) const { return usual.route.peers.contains(peer); }
    };
    // What was sent to one peer: the batch's writes that go to this peer, in their order.
    struct Share {
        NodeId peer;
        quint64 subject = 0;
        size_t writeCount = 0;
        bool isAnswered = false;
    };
    struct Batch {
        std::list<Write> writes; // without those that all their peers have answered
        QVarLengthArray<Share, 4> shares;
        quint64 ringDigest = 0; // when it was sent
        MonoTime lastDeadline;
        TimerId timer;
        bool areHintsKept = false; // for the primaries that are away

        // Returns null if nothing was sent to the peer, or if the peer has answered.
        Share* awaitedFrom(NodeId peer);
    };

    void expireMinting();
    void handOverMinting(Ticket ticket);
    [[nodiscard]] std::vector<NodeId> sendShares(wire::RequestId id, Batch& batch, wire::Budget budget);
    void traceStart(const Write& write) const;
    void traceQuestions(const Batch& batch, MonoTime now) const;
    void keepHints(Batch& batch) const;
    void acknowledge(Write& write, NodeId from, MonoTime now);
    void passOn(const Write& write, NodeId from, const std::optional<Error>& error);
    void handOver(Write& write, const Batch& batch);
    void handOverShare(Batch& batch, NodeId peer);
    void handOverAll(wire::RequestId id);

    BatchPorts m_ports;
    const Operations m_operations;
    std::list<Write> m_minting;
    SharedDeadline m_mintingDeadline{m_ports.timers, [this] { expireMinting(); }};
    std::list<Write> m_mintingSingly; // handed over; their tickets are still out
    std::list<Write> m_unsent;
    std::map<wire::RequestId, Batch> m_sent;
};

} // namespace ringmaster
