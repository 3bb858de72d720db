// SPDX-License-Identifier: GPL-3.0-or-later
// Coordinates client requests: runs one operation per request, and passes it replies, lost links and
// deadlines.
//
// Any node coordinates a read. A write is coordinated by a replica; other nodes pass it to the Forwarder.
//
// A write with an idempotency id always goes to the first reachable primary, so that a retry through another
// node reaches the coordinator that remembers the first attempt.
//
// Small requests go in batches while all is well; see batches/usual_case.h. Tracing a request never changes
// its way.
//
// Single-threaded. Each callback is called exactly once, possibly before the call returns.
#pragma once

#include "nodecore/base/env/timers.h"
#include "nodecore/engine/request/batches/batched_reads.h"
#include "nodecore/engine/request/batches/batched_writes.h"
#include "nodecore/engine/request/catch_up.h"
#include "nodecore/engine/request/forwarder.h"
#include "nodecore/engine/request/keys_operation.h"
#include "nodecore/engine/request/large_requests.h"
#include "nodecore/engine/request/late_overwrites.h"
#include "nodecore/engine/request/missed_writes.h"
#include "nodecore/engine/request/placement_operation.h"
#include "nodecore/engine/request/prior_read_operation.h"
#include "nodecore/engine/request/read_operation.h"
#include "nodecore/engine/request/remembered_writes.h"
#include "nodecore/engine/request/trace_budget.h"
#include "nodecore/engine/request/write_operation.h"

#include <memory>
#include <span>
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
    void handle(NodeId from, const wire::ReadBatchReply& reply);
    void handle(NodeId from, const wire::WriteBatchReply& reply) { m_batchedWrites.handle(from, reply); }
    void handle(NodeId from, const wire::KeysReply& reply);
    // Coordinates a write that another node has forwarded, and sends the result back.
    void handle(NodeId from, wire::ForwardRequest request);
    void handle(NodeId from, const wire::ForwardReply& reply) { m_forwarder.handle(from, reply); }
    void handle(NodeId from, const wire::ForwardCheck& check);
    void handle(NodeId from, const wire::HintsReturned& returned);
    void linkLost(NodeId node);
    // Reads and listings that have not been answered begin anew: a node that has left answers no more.
    void ringChanged();
    // The node reports comparisons, hints and returning peers here.
    MissedWrites& missedWrites() { return m_missed; }
    // A request was long on its way, or a silent peer is heard again.
    void noticeDelay() { m_lateOverwrites.noticeDelay(); }

    // prepare: may add to the edit of each counter, set or map that this node is about to mint.
    void beforeEachUpdate(std::function<void(const Key&, Edit&)> prepare)
    {
        m_prepareUpdate = std::move(prepare);
    }

    // What ordinary writes know of the decisions that a majority makes on their keys; see strict/README.md.
    struct Decisions {
        // A write waits briefly for a decision that this node leads, so that the two become no siblings.
        std::function<bool(const Key&)> isRunning;
        std::function<void(const Key&, std::function<void()>)> await;
        std::function<bool(const Key&)> hasOpenVote;
    };
    void setDecisions(Decisions decisions) { m_decisions = std::move(decisions); }
    // For a write of an ordinary key whose decision this node leads. Adds to `propose` what any write does:
    // it learns of writes that only fallbacks hold, and brings the chosen version to W nodes.
    void decide(PendingWrite&& write, const WriteStep& propose);
    // Sorts other replicas of the key as a read would choose them.
    void sortBySpeed(const Key& key, std::span<NodeId> replicas)
    {
        m_ranking.sort(replicas, m_ports.clock.now());
        m_probes.probeOthers(key);
    }
    // Asks the forwarding node after a sign of delay; see late_overwrites.h.
    LateOverwrites& lateOverwrites() { return m_lateOverwrites; }

    // For each key: whether a read or write coordinated by this node is still in flight. Such a request may
    // still send old versions to replicas.
    std::vector<bool> areInFlight(const std::vector<Key>& keys) const;

    // True if a write that was forwarded to the node waits for its answer.
    bool hasForwardedTo(NodeId node) const { return m_forwarder.awaits(node); }

    // The key of a read or placement request in flight; nullopt if there is none with this id.
    std::optional<Key> keyOfRead(wire::RequestId id) const;

    const OperationPorts& ports() const { return m_ports; }
    // Number of stale replicas that reads have repaired since the node started.
    quint64 readRepairs() const { return m_readRepairs; }

private:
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

    // compared: see ReadOperation::start().
    void beginRead(GetRequest request, OperationTime time, GetCallback done, LargeRequests::Permit permit,
                   std::vector<NodeId> compared = {});
    void beginPriorRead(PriorReadOperation::Request request, MonoTime deadline, LargeRequests::Permit permit);
    void beginPlacement(const std::vector<NodeId>& nodes, PlacementOperation::AskedAs askedAs, const Key& key,
                        Position position, PlacementCallback done);
    void beginListing(ListRequest page, OperationTime time, KeysCallback done);
    // Begins an outdated operation anew, in the rings as they are now and with the same deadline.
    void beginAnew(Running<ReadOperation> outdated);
    void beginAnew(Running<PriorReadOperation> outdated);
    void beginAnew(Running<KeysOperation> outdated);

    // The steps of a write, in their order.
    bool tryForwardOverwrite(PendingWrite& write);
    void coordinateOrForward(PendingWrite&& write);
    // A retry gets the first attempt's result, or completes the first attempt.
    void coordinate(PendingWrite&& write);
    void checkAndWrite(PendingWrite&& write);
    void writeIfMet(const std::shared_ptr<PendingWrite>& write, const GetResponse& present);
    bool mayHideFailedWrite(const PutRequest& request, const SiblingSet& read) const;
    void catchUpAndWrite(PendingWrite&& write);
    void readAndWrite(const std::shared_ptr<PendingWrite>& write, const CatchUp& need);
    void passToMint(PutRequest& write, const GetResponse& read);
    void writeIfAwaited(PendingWrite&& write);
    // Calls next, unless the write is a forwarded overwrite that its sender no longer awaits. Call this last
    // before minting.
    void proceedIfAwaited(PendingWrite&& write, const WriteStep& next);
    // earlier: the version that a previous attempt minted without reaching its quorum; nothing is minted
    // again.
    void beginWrite(PendingWrite&& write, std::optional<MintedWrite> earlier);
    void mintForBatch(BatchedWrites::Ticket ticket);
    Edit preparedEditOf(const PutRequest& request) const;

    // Runs PriorReadOperations until one succeeds, or the write's deadline is near.
    void askEveryone(const PriorReadOperation::Request& request, MonoTime deadline);
    // Like get(), with the copies of all reachable nodes.
    void getFromEveryone(GetRequest request, GetCallback done);

    PutCallback replyingTo(NodeId from, const wire::ForwardRequest& request) const;
    [[nodiscard]] std::optional<RequestFailure> validateForwarded(const PutRequest& request) const;

    OperationPorts m_ports;
    Timers& m_timers;
    OwnListings m_ownListings;
    wire::RequestIds& m_ids;
    LargeRequests& m_largeReads; // separate from writes: a slow disk must not delay reads
    LargeRequests& m_largeWrites;
    ReplicaRanking m_ranking;
    ReplicaProbes m_probes{m_ports, m_ids, m_ranking};
    BatchedReads m_batchedReads;
    BatchedWrites m_batchedWrites;
    quint64 m_readRepairs = 0;
    Table<ReadOperation> m_reads;
    Table<PriorReadOperation> m_readsBeforeWrites;
    Table<WriteOperation> m_writes;
    RememberedWrites m_remembered;
    PriorReads m_priorReads;
    MissedWrites m_missed;
    LateOverwrites m_lateOverwrites{m_ports, m_timers};
    Table<KeysOperation> m_listings;
    Table<PlacementOperation> m_placements;
    Forwarder m_forwarder;
    std::function<void(const Key&, Edit&)> m_prepareUpdate;
    Decisions m_decisions;
};

} // namespace ringmaster
