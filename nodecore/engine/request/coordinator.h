// SPDX-License-Identifier: GPL-3.0-or-later
// Coordinates client requests: runs one operation per request, and passes it replies, lost links and
// deadlines.
//
// Any node coordinates a read. A write is coordinated by a replica, because the coordinator mints the dot (by
// a fallback if no replica is reachable); other nodes forward it. A write is forwarded once, with its
// deadline, and never resent, because a resent write could be applied twice. Only a write that was
// refused unwritten during a change of the ring begins anew, in the new ring.
//
// A write with an idempotency id always goes to the first reachable primary, so that a retry through another
// node reaches the coordinator that remembers the first attempt.
//
// Small requests that are not traced go in batches while all is well; see batches/usual_case.h.
//
// Single-threaded. Each callback is called exactly once, possibly before the call returns.
#pragma once

#include "nodecore/base/env/timers.h"
#include "nodecore/engine/request/batches/batched_reads.h"
#include "nodecore/engine/request/batches/batched_writes.h"
#include "nodecore/engine/request/keys_operation.h"
#include "nodecore/engine/request/large_requests.h"
#include "nodecore/engine/request/late_overwrites.h"
#include "nodecore/engine/request/missed_writes.h"
#include "nodecore/engine/request/placement_operation.h"
#include "nodecore/engine/request/read_operation.h"
#include "nodecore/engine/request/remembered_writes.h"
#include "nodecore/engine/request/trace_budget.h"
#include "nodecore/engine/request/write_operation.h"

#include <unordered_map>

namespace ringmaster {

class Coordinator {
public:
    // A read asks the remaining replicas if its quorum is not complete after this time.
    static constexpr Duration hedgeDelay = std::chrono::milliseconds(50);

    // A large request waits at most this long for late replies after its client has been answered. Replicas
    // that missed a write by then get a hint.
    static constexpr Duration lateReplyGrace = std::chrono::seconds(2);

    Coordinator(OperationPorts ports, Timers& timers, Store& store, wire::RequestIds& ids,
                LargeRequests& largeReads, LargeRequests& largeWrites);

    void get(GetRequest request, GetCallback done);
    void put(PutRequest&& request, PutCallback done);
    void placement(const Key& key, Position position, PlacementCallback done);
    // What these nodes have of the key, be it as a replica, as a hint or left over from an earlier ring. The
    // view's preferenceList has one entry for each of them.
    void heldBy(const std::vector<NodeId>& nodes, const Key& key, Position position, PlacementCallback done);
    void keys(const ListRequest& request, KeysCallback done);

    void handle(NodeId from, const wire::ReadReply& reply);
    void handle(NodeId from, const wire::WriteReply& reply);
    void handle(NodeId from, const wire::ReadBatchReply& reply) { m_batchedReads.handle(from, reply); }
    void handle(NodeId from, const wire::WriteBatchReply& reply) { m_batchedWrites.handle(from, reply); }
    void handle(NodeId from, const wire::KeysReply& reply);
    void handle(NodeId from, wire::ForwardRequest request);
    void handle(NodeId from, const wire::ForwardReply& reply);
    void handle(NodeId from, const wire::ForwardCheck& check);
    void handle(NodeId from, const wire::HintsReturned& returned);
    void linkLost(NodeId node);
    // Reads and listings that have not been answered begin anew: a node that has left answers no more.
    void ringChanged();
    // The node reports comparisons, hints and returning peers here.
    MissedWrites& missedWrites() { return m_missed; }
    // A request was long on its way, or a silent peer is heard again.
    void noticeDelay() { m_lateOverwrites.noticeDelay(); }

    // For each key: whether a read or write coordinated by this node is still in flight. Such a request may
    // still send old versions to replicas.
    std::vector<bool> areInFlight(const std::vector<Key>& keys) const;

    // True if a write that was forwarded to the node waits for its answer.
    bool hasForwardedTo(NodeId node) const;

    // The key of a read or placement request in flight; nullopt if there is none with this id.
    std::optional<Key> keyOfRead(wire::RequestId id) const;

    // Number of stale replicas that reads have repaired since the node started.
    quint64 readRepairs() const { return m_readRepairs; }

private:
    // A write that this node received and another node coordinates.
    struct Forwarded {
        NodeId to;
        quint64 subject = 0;
        Key key;
        TraceId trace;
        OperationTime time;
        PutCallback done;
        bool wantsSiblings = true;
        std::optional<quint64> changingRings = {}; // their digest
        std::optional<PutRequest> request = {};    // kept if it is small
        std::vector<NodeId> damagedPrimaries = {}; // that have refused it before
    };
    template <class Operation>
    struct Running {
        Operation operation;
        TimerId deadline{};
        TimerId hedge{};
        LargeRequests::Permit permit{};
        bool isDeadlineShortened = false;
    };
    template <class Operation>
    using Table = std::unordered_map<wire::RequestId, Running<Operation>>;

    // Calls event with the operation, and erases the operation if the event finished it. Returns false if no
    // operation with this id is in flight.
    template <class Operation, class Event>
    bool feed(Table<Operation>& table, wire::RequestId id, Event event);
    // Passes a reply to the operation that it names. Returns false, and counts the reply as dropped, if no
    // operation waits for it.
    template <class Operation, class Reply>
    bool feedReply(Table<Operation>& table, NodeId from, const Reply& reply);
    // Like feedReply. Ends the operation if the reply is too large for the memory left to large requests.
    template <class Operation>
    void feedReadReply(Table<Operation>& table, NodeId from, const wire::ReadReply& reply);
    template <class Operation>
    Running<Operation>& track(Table<Operation>& table, wire::RequestId id, Operation operation,
                              MonoTime deadline, LargeRequests::Permit permit = {});
    template <class Operation>
    TimerId startDeadline(Table<Operation>& table, wire::RequestId id, MonoTime due);
    template <class Operation, class Event>
    void feedAll(Table<Operation>& table, Event event);

    [[nodiscard]] std::optional<RequestFailure> validate(const RequestOptions& options,
                                                         const char* quorumName) const;
    OperationTime timeLimitsOf(const RequestOptions& options) const;
    void beginRead(GetRequest request, OperationTime time, GetCallback done, LargeRequests::Permit permit);
    void beginPlacement(const std::vector<NodeId>& nodes, PlacementOperation::AskedAs askedAs, const Key& key,
                        Position position, PlacementCallback done);
    void beginListing(ListRequest page, OperationTime time, KeysCallback done);
    // Begins an outdated operation anew, in the rings as they are now and with the same deadline.
    void beginAnew(Running<ReadOperation> outdated);
    void beginAnew(Running<KeysOperation> outdated);
    static qsizetype bodyBytesOf(const PutRequest& request)
    {
        return request.content ? request.content->size() : 0;
    }
    bool isSmall(const PutRequest& request, OperationTime time);
    // Calls begin when the write's memory is available. That may take a while, so begin has to check
    // everything that can have changed since: ring, membership, quorum.
    using BeginWrite = std::function<void(PutRequest, PutCallback, LargeRequests::Permit)>;
    void admitWrite(PutRequest&& request, OperationTime time, PutCallback done, BeginWrite begin);
    void coordinateOrForward(PutRequest&& request, OperationTime time, PutCallback done,
                             LargeRequests::Permit permit);
    std::optional<RequestFailure> validateForwarded(const PutRequest& request) const;
    // Coordinates the write here. A retry gets the first attempt's result, or completes the first attempt.
    void coordinate(PutRequest&& request, OperationTime time, PutCallback done, LargeRequests::Permit permit);
    void checkAndWrite(PutRequest&& request, OperationTime time, PutCallback done,
                       LargeRequests::Permit permit);
    const std::vector<NodeId>& primariesOf(const Key& key) const;
    bool mustReadBeforeMinting(const PutRequest& request);
    bool mustReadBeforeForwarding(const PutRequest& request) const;
    // Calls begin with the context of a read in the request, or with the request unchanged if the read fails.
    void readBeforeOverwrite(PutRequest request, OperationTime time, PutCallback done,
                             LargeRequests::Permit permit, BeginWrite begin);
    void writeIfAwaited(PutRequest&& request, OperationTime time, PutCallback done,
                        LargeRequests::Permit permit);
    // earlier: the version that a previous attempt minted without reaching its quorum; nothing is minted
    // again.
    void beginWrite(PutRequest&& request, OperationTime time, PutCallback done,
                    std::optional<Replica::Minted> earlier, LargeRequests::Permit permit);
    void mintForBatch(BatchedWrites::Ticket ticket);
    bool isSkippedAsFull(NodeId node, const PutRequest& request) const;
    // Returns why a primary does not coordinate the write even if it is reachable.
    std::optional<QString> whyPassedOver(NodeId primary, const PutRequest& request) const;
    void forward(PutRequest&& request, OperationTime time, PutCallback done, LargeRequests::Permit permit);
    bool isDecidedByStoppingPrimary(const PutRequest& request) const;
    void forwardAfterStop(PutRequest&& request, OperationTime time, PutCallback done,
                          LargeRequests::Permit permit);
    std::optional<NodeId> usualCoordinatorOf(const PutRequest& request) const;
    // Both take over the request and the callback; or return false, and leave them as they are.
    bool tryForwardOverwrite(PutRequest& request, OperationTime time, PutCallback& done);
    bool tryForwardTo(NodeId node, PutRequest& request, OperationTime time, PutCallback& done);
    void forwardToFirstAble(PutRequest&& request, OperationTime time, PutCallback done,
                            LargeRequests::Permit permit, std::vector<NodeId> damagedPrimaries = {});
    // Returns false, and changes nothing, if no other primary could coordinate the write.
    bool tryForwardPastDamage(wire::RequestId id);
    void awaitForwarded(wire::RequestId id, Forwarded write);
    void expireForwarded();
    void beginAnewInNextRing(wire::RequestId id, RequestResult<PutResponse> refusal);
    void endForwarded(wire::RequestId id, RequestResult<PutResponse> result);
    void failForwardedTo(NodeId node);

    OperationPorts m_ports;
    Timers& m_timers;
    Store& m_store;
    wire::RequestIds& m_ids;
    LargeRequests& m_largeReads; // separate from writes: a slow disk must not delay reads
    LargeRequests& m_largeWrites;
    BatchedReads m_batchedReads;
    BatchedWrites m_batchedWrites;
    quint64 m_readRepairs = 0;
    Table<ReadOperation> m_reads;
    Table<WriteOperation> m_writes;
    RememberedWrites m_remembered;
    MissedWrites m_missed;
    LateOverwrites m_lateOverwrites{m_ports, m_timers};
    Table<KeysOperation> m_listings;
    Table<PlacementOperation> m_placements;
    std::unordered_map<wire::RequestId, Forwarded> m_forwarded;
    SharedDeadline m_forwardedDeadline{m_timers, [this] { expireForwarded(); }};
};

} // namespace ringmaster
