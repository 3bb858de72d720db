// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/request/coordinator_choice.h"
#include "nodecore/engine/request/late_requests.h"
#include "nodecore/engine/request/running_operations.h"
#include "nodecore/engine/request/write_terms.h"
#include "nodecore/engine/version/metadata.h"

#include <QSet>

#include <algorithm>

namespace ringmaster {

Coordinator::Coordinator(OperationPorts ports, Timers& timers, Store& store, wire::RequestIds& ids,
                         LargeRequests& largeReads, LargeRequests& largeWrites)
    : m_ports(ports)
    , m_timers(timers)
    , m_ownListings(m_ports, store, [this](const wire::KeysReply& own) { handle(m_ports.peers.self(), own); })
    , m_ids(ids)
    , m_largeReads(largeReads)
    , m_largeWrites(largeWrites)
    , m_batchedReads(
          {m_ports, timers, ids}, m_ranking, m_probes, hedgeDelay,
          [this](GetRequest request, OperationTime time, GetCallback done, std::vector<NodeId> compared) {
              beginRead(std::move(request), time, std::move(done), {}, std::move(compared));
          })
    , m_batchedWrites({m_ports, timers, ids},
                      {.add =
                           [this](wire::RequestId id, WriteOperation operation) {
                               const MonoTime deadline = operation.time().deadline;
                               track(m_writes, id, std::move(operation), deadline);
                           },
                       .feed = [this](wire::RequestId id, const auto& event) { feed(m_writes, id, event); }})
    , m_forwarder({.node = m_ports,
                   .timers = timers,
                   .ids = ids,
                   .largeWrites = largeWrites,
                   .missed = m_missed,
                   .ranking = m_ranking,
                   .probes = m_probes,
                   .coordinate = [this](PendingWrite&& write) { coordinate(std::move(write)); },
                   .beginAnew = [this](PendingWrite&& write) { coordinateOrForward(std::move(write)); }})
    , m_forwardService(m_ports, largeWrites, m_lateOverwrites,
                       [this](PendingWrite&& write) { coordinate(std::move(write)); })
{}

void Coordinator::get(GetRequest request, GetCallback done)
{
    if (request.decidesWrite && !validateQuorums(m_ports.peers, request.options, "r") &&
        mustAskEveryone(m_ports, request))
        return getFromEveryone(std::move(request), std::move(done));
    const OperationTime limits = timeLimitsOf(request.options, m_ports.clock.now());
    if (m_largeReads.isSmall(request.key, 0, limits.began) &&
        !validateQuorums(m_ports.peers, request.options, "r") &&
        m_batchedReads.tryBegin(request, limits, done))
        return;
    const MonoTime deadline = limits.deadline;
    const Key key = request.key;
    auto begin = [this, request = std::move(request), deadline,
                  done = std::move(done)](std::optional<LargeRequests::Permit> permit) mutable {
        if (!permit) {
            const Error why = tooManyLargeRequests(QStringLiteral("Nothing was read."));
            return done(std::unexpected(RequestFailure{why, {}, false}));
        }
        const OperationTime time{m_ports.clock.now(), deadline}; // began: now, not when the read was queued
        beginRead(std::move(request), time, std::move(done), std::move(*permit));
    };
    m_largeReads.admit(key, 0, deadline, std::move(begin));
}

void Coordinator::beginRead(GetRequest request, OperationTime time, GetCallback done,
                            LargeRequests::Permit permit, std::vector<NodeId> compared)
{
    if (std::optional<RequestFailure> refused = validateQuorums(m_ports.peers, request.options, "r"))
        return done(std::unexpected(std::move(*refused)));
    const wire::RequestId id = m_ids.next();
    ReadOperation operation(id, m_ports, std::move(request), time, m_ranking, std::move(done));
    operation.start(std::move(compared));
    if (operation.finished())
        return; // answered from this node's own copy, or failed
    m_probes.probeOthers(operation.key());
    track(m_reads, id, std::move(operation), time.deadline, std::move(permit)).hedge =
        m_timers.startAt(time.began + hedgeDelay,
                         [this, id] { feed(m_reads, id, [](ReadOperation& running) { running.hedge(); }); });
}

void Coordinator::beginAnew(Running<ReadOperation> outdated)
{
    const MonoTime deadline = outdated.operation.time().deadline;
    ReadOperation::Unanswered read = outdated.operation.abandon();
    beginRead(std::move(read.request), {m_ports.clock.now(), deadline}, std::move(read.done),
              std::move(outdated.permit));
}

void Coordinator::put(PutRequest&& request, PutCallback done)
{
    const OperationTime time = timeLimitsOf(request.options, m_ports.clock.now());
    PendingWrite write{std::move(request), time, std::move(done)};
    if (tryForwardOverwrite(write))
        return;
    admitWrite(m_largeWrites, time.began, std::move(write),
               [this](PendingWrite&& admitted) { coordinateOrForward(std::move(admitted)); });
}

void Coordinator::coordinateOrForward(PendingWrite&& write)
{
    if (std::optional<RequestFailure> refused = validateQuorums(m_ports.peers, write.request.options, "w"))
        write.fail(std::move(*refused));
    else if (auto late = refusalIfLate(write.request, m_timers, m_ports.clock.now()))
        write.fail(std::move(*late));
    else if (isCoordinatedAtOnce(m_ports, write.request))
        coordinate(std::move(write));
    else
        m_forwarder.forward(std::move(write));
}

namespace {

RequestFailure firstAttemptInProgress()
{
    return {{ErrorCode::Unavailable,
             QStringLiteral(
                 "The first attempt at this write has not finished. This attempt wrote nothing; try again "
                 "in a moment, with the same idempotency id and context.")},
            {},
            true};
}

RequestFailure leftToPrimaryWithRoom()
{
    return {.error = {ErrorCode::ReadOnly,
                      QStringLiteral("This node's disk is full, so another primary decides this write. "
                                     "Nothing was written.")},
            .quorum = {}};
}

} // namespace

void Coordinator::coordinate(PendingWrite&& write)
{
    if (write.request.idempotencyId.isEmpty())
        return checkAndWrite(std::move(write));
    const RememberedWrites::Name name{write.request.idempotencyId, write.request.key};
    RememberedWrites::Lookup known = m_remembered.begin(write.request, m_ports.clock.now());
    if (std::holds_alternative<RememberedWrites::InProgress>(known))
        return write.fail(firstAttemptInProgress());
    if (std::holds_alternative<RememberedWrites::IdReused>(known))
        return write.fail(idempotencyIdReused());
    if (auto* answer = std::get_if<RememberedWrites::Acknowledged>(&known))
        return write.done(std::move(answer->response));
    write.done = [this, name, done = std::move(write.done)](const RequestResult<PutResponse>& result) {
        m_remembered.answered(name, result, m_ports.clock.now());
        done(result);
    };
    if (auto* earlier = std::get_if<RememberedWrites::Minted>(&known))
        beginWrite(std::move(write), std::move(earlier->minted));
    else if (write.request.forwarder.asksOnlyForRepeat)
        write.fail(leftToPrimaryWithRoom());
    else
        checkAndWrite(std::move(write));
}

void Coordinator::writeIfAwaited(PendingWrite&& write)
{
    m_forwardService.proceedIfAwaited(
        std::move(write), [this](PendingWrite&& awaited) { beginWrite(std::move(awaited), std::nullopt); });
}

Edit Coordinator::preparedEditOf(const PutRequest& request) const
{
    Edit edit = editOf(request, m_ports.clock.now());
    if (edit.isUpdate && m_prepareUpdate)
        m_prepareUpdate(request.key, edit);
    return edit;
}

void Coordinator::beginWrite(PendingWrite&& write, std::optional<MintedWrite> earlier)
{
    if (!m_ports.peers.isOrdinary(write.request.key.bytes()))
        return write.fail({.error = keyChangesItsKind(), .quorum = {}, .mayExist = earlier.has_value()});
    if (auto late = earlier ? std::nullopt : refusalIfLate(write.request, m_timers, m_ports.clock.now()))
        return write.fail(std::move(*late));
    if (!earlier && write.request.content && m_lateOverwrites.isOvertakenByDelete(write.request))
        return write.fail({.error = overtakenWrite(), .quorum = {}});
    if (!earlier && m_decisions.isRunning && m_decisions.isRunning(write.request.key) &&
        !std::exchange(write.hasAwaitedDecision, true)) {
        const auto waiting = std::make_shared<PendingWrite>(std::move(write));
        return m_decisions.await(waiting->request.key,
                                 [this, waiting] { writeIfAwaited(std::move(*waiting)); });
    }
    if (!earlier && !write.permit.isLarge()) {
        if (const auto ticket = m_batchedWrites.tryBegin(write.request, write.time, write.done))
            return mintForBatch(*ticket);
    }
    const wire::RequestId id = m_ids.next();
    WriteOperation operation(id, m_ports, std::move(write.request), write.time, std::move(write.done));
    if (!operation.start(earlier ? RequestEffect::MayBeWritten : RequestEffect::NothingWritten))
        return;
    const WriteOperation& kept =
        track(m_writes, id, std::move(operation), write.time.deadline, std::move(write.permit)).operation;
    const PutRequest& request = kept.request();
    const RememberedWrites::Name name{request.idempotencyId, request.key};
    const auto minted = [this, id, name](const Result<MintedWrite>& result) {
        m_remembered.mintFinished(name, result, m_ports.clock.now());
        m_batchedWrites.flush();
        feed(m_writes, id, [&result](WriteOperation& running) { running.minted(result); });
    };
    const HintOrigin origin{m_ports.peers.self(), request.trace.value};
    if (earlier)
        m_ports.replica.minter().confirm(kept.hintOwner(), request.key, std::move(*earlier), origin, minted);
    else if (const std::optional<NodeId> owner = kept.hintOwner())
        m_ports.replica.minter().mintAsHint(*owner, request.key, editOf(request, m_ports.clock.now()), origin,
                                            minted);
    else
        m_ports.replica.minter().mint(request.key, preparedEditOf(request), minted);
}

void Coordinator::mintForBatch(BatchedWrites::Ticket ticket)
{
    const PutRequest& request = BatchedWrites::requestOf(ticket);
    m_ports.replica.minter().mint(
        request.key, preparedEditOf(request), [this, ticket](Result<MintedWrite> result) {
            if (const PutRequest& write = BatchedWrites::requestOf(ticket); !write.idempotencyId.isEmpty())
                m_remembered.mintFinished({write.idempotencyId, write.key}, result, m_ports.clock.now());
            m_batchedWrites.minted(ticket, std::move(result));
        });
}

void Coordinator::handle(NodeId from, const wire::ReadReply& reply)
{
    m_ranking.answered(from, reply.to.id, m_ports.clock.now());
    if (m_placements.contains(reply.to.id))
        feedReadReply(m_placements, from, reply);
    else if (m_readsBeforeWrites.contains(reply.to.id))
        feedReadReply(m_readsBeforeWrites, from, reply);
    else
        feedReadReply(m_reads, from, reply);
}

void Coordinator::handle(NodeId from, const wire::ReadBatchReply& reply)
{
    m_ranking.answered(from, reply.to.id, m_ports.clock.now());
    if (!m_probes.isProbe(from, reply.to.id))
        m_batchedReads.handle(from, reply);
}

void Coordinator::handle(NodeId from, const wire::ForwardCheck& check)
{
    if (check.step == wire::ForwardCheck::Step::Ask)
        m_forwarder.answerCheck(from, check.id);
    else
        m_lateOverwrites.answered(from, check);
}

void Coordinator::handle(NodeId from, const wire::WriteReply& reply)
{
    if (asksForWholeSet(reply.error))
        m_batchedWrites.flush(); // the whole set would overtake the writes that it includes
    feedReply(m_writes, from, reply);
}

void Coordinator::handle(NodeId from, const wire::KeysReply& reply)
{
    feedReply(m_listings, from, reply);
}

void Coordinator::handle(NodeId from, const wire::HintsReturned& returned)
{
    for (const TraceId trace : returned.traces)
        m_ports.note(trace, {TraceEvent::HintReturned, from, false, returned.owner});
}

std::vector<bool> Coordinator::areInFlight(const std::vector<Key>& keys) const
{
    QSet<Key> busy;
    m_batchedReads.addKeysTo(busy);
    m_batchedWrites.addKeysTo(busy);
    m_priorReads.addKeysTo(busy);
    for (const auto& [id, running] : m_reads)
        busy.insert(running.operation.key());
    for (const auto& [id, running] : m_readsBeforeWrites)
        busy.insert(running.operation.key());
    for (const auto& [id, running] : m_writes)
        busy.insert(running.operation.request().key);
    std::vector<bool> which;
    which.reserve(keys.size());
    for (const Key& key : keys)
        which.push_back(busy.contains(key));
    return which;
}

std::optional<Key> Coordinator::keyOfRead(wire::RequestId id) const
{
    if (const auto read = m_reads.find(id); read != m_reads.end())
        return read->second.operation.key();
    if (const auto read = m_readsBeforeWrites.find(id); read != m_readsBeforeWrites.end())
        return read->second.operation.key();
    if (const auto look = m_placements.find(id); look != m_placements.end())
        return look->second.operation.key();
    return std::nullopt;
}

void Coordinator::linkLost(NodeId node)
{
    m_missed.becameUnreachable(node);
    m_ranking.forget(node);
    m_probes.forget(node);
    m_batchedReads.linkLost(node);
    m_batchedWrites.linkLost(node);
    const auto tell = [node](auto& running) { running.linkLost(node); };
    feedAll(m_reads, tell);
    feedAll(m_readsBeforeWrites, tell);
    feedAll(m_writes, tell);
    feedAll(m_listings, tell);
    feedAll(m_placements, tell);
    m_forwarder.linkLost(node);
    m_lateOverwrites.linkLost(node);
}

// By a timer: a client's callback must not be called in the middle of a change of the membership.
void Coordinator::ringChanged()
{
    m_missed.suspectOwnCopies(m_ports.clock.now());
    m_timers.startAt(m_ports.clock.now(), [this] {
        m_batchedReads.beginAllAnew();
        feedAll(m_reads, [](auto&) {}); // feed() begins them anew
        feedAll(m_readsBeforeWrites, [](auto&) {});
        feedAll(m_listings, [](auto&) {});
    });
}

} // namespace ringmaster
