// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/request/coordinator.h"

#include "nodecore/engine/request/coordinator_choice.h"
#include "nodecore/engine/request/forwarding.h"
#include "nodecore/engine/request/late_requests.h"
#include "nodecore/engine/request/write_terms.h"
#include "nodecore/engine/version/delta.h"
#include "nodecore/engine/version/metadata.h"
#include "nodecore/engine/version/strict_prefixes.h"

#include <QSet>

#include <algorithm>
#include <chrono>
#include <memory>
#include <utility>

namespace ringmaster {

namespace {

// After a write that is being stored here has changed the key. Only durable versions are shown to clients, so
// the next read has to wait for that write.
constexpr Duration retryDelay = std::chrono::milliseconds(2);
// With less time left, a write does not read again.
constexpr Duration leastTimeToReadAgain = std::chrono::milliseconds(100);
constexpr Duration pauseBeforeReadingAgain = std::chrono::milliseconds(2);
// With this many in flight, as in a restore, further placements go in batches.
constexpr size_t manyPlacements = 4;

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

RequestFailure preconditionFailed(Precondition precondition, GetResponse read)
{
    return {.error = {ErrorCode::PreconditionFailed, describeFailed(precondition)},
            .quorum = std::move(read.quorum),
            .mayExist = false,
            .present = std::move(read.siblings)};
}

RequestFailure notDecided()
{
    return {
        .error = {ErrorCode::DeadlinePassed,
                  QStringLiteral("The deadline passed: an earlier write of this key is still being stored, "
                                 "so the condition could not be checked. Nothing was written.")},
        .quorum = {}};
}

RequestFailure notRead(RequestFailure failure)
{
    failure.error.message =
        QStringLiteral(
            "The key could not be read, so the write's condition could not be checked. Nothing was "
            "written. %1")
            .arg(failure.error.message);
    return failure;
}

bool asksForMoreThanMajority(const OperationPorts& ports, const PutRequest& write)
{
    const RingView& rings = ports.peers.rings();
    return std::max(answersNeeded(rings, write.options, &Replication::writeQuorum).most(),
                    primariesNeeded(rings, write.options).most()) >
           majorityOf(primariesOf(ports, write.key).size());
}

// Refuses before the decision what would fail after it.
std::optional<RequestFailure> whyQuorumFails(const OperationPorts& ports, const PutRequest& write)
{
    if (std::optional<RequestFailure> invalid = validateQuorums(ports.peers, write.options, "w"))
        return invalid;
    // The tally of coordinators lacks the owners that only the next ring has.
    if (ports.peers.rings().isChanging() || !asksForMoreThanMajority(ports, write))
        return std::nullopt;
    const QuorumTally tally = possibleCoordinators(ports, write, {});
    if (tally.verdict() != QuorumTally::Verdict::Impossible)
        return std::nullopt;
    return quorumNotMet(tally, static_cast<int>(primariesOf(ports, write.key).size()), ports.peers,
                        RequestEffect::NothingWritten);
}

// False for the answer to a retry whose version has been replaced since: that set is made up for the client.
bool isDecidedState(const SiblingSet& answer)
{
    return std::ranges::any_of(answer.allSiblings(), [](const Sibling& version) {
        return metadataField(version.metadata, metadata_tag::lineage).has_value();
    });
}

// False if the write also needs hints, the owners in the next ring, or a larger quorum.
bool isMajorityEnough(const OperationPorts& ports, const PutRequest& write)
{
    const auto isReachable = [&ports](NodeId node) { return ports.peers.isReachable(node); };
    return !ports.peers.rings().isChanging() && !asksForMoreThanMajority(ports, write) &&
           std::ranges::all_of(primariesOf(ports, write.key), isReachable);
}

RequestFailure notCaughtUp(RequestFailure ofRead)
{
    ofRead.error.message.prepend(
        QStringLiteral("This write has to read the key first, and could not. Nothing was written. "));
    return ofRead;
}

// Its client may have gone on to a later write, which this one would replace.
RequestFailure caughtUpTooLate()
{
    return notCaughtUp(
        {.error = {ErrorCode::DeadlinePassed, QStringLiteral("The deadline passed.")}, .quorum = {}});
}

// Such a primary could acknowledge the write while it holds what the write should have replaced.
bool hasPrimaryReturned(const QuorumReport& ofRead, const PeerDirectory& peers)
{
    return std::ranges::any_of(ofRead.missing, [&peers](const QuorumReport::Missing& each) {
        return each.role == ReplicaRole::Primary && each.reason == MissingReason::Unreachable &&
               peers.isReachable(each.node);
    });
}

PlacementView placementOfEqualCopies(Position position, const std::vector<NodeId>& primaries,
                                     const SiblingSet& set)
{
    PlacementView view{.position = position, .slot = slotOf(position), .preferenceList = {}, .at = {}};
    for (const NodeId node : primaries)
        view.preferenceList.push_back(
            {.node = node, .reachable = true, .siblings = set.siblings(), .set = set, .error = {}});
    return view;
}

} // namespace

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
{}

// ---- running operations ----------------------------------------------------------------------------------

// All events go through here, so that an operation is erased as soon as it has finished.
template <class Operation, class Event>
bool Coordinator::feed(Table<Operation>& table, wire::RequestId id, Event event)
{
    const auto found = table.find(id);
    if (found == table.end())
        return false;
    // The event may call a client's callback, which may start other requests. That may rehash the table, but
    // references to its elements stay valid.
    Running<Operation>& running = found->second;
    if constexpr (requires { running.operation.isOutdated(); }) {
        if (running.operation.isOutdated()) {
            m_timers.cancel(running.deadline);
            m_timers.cancel(running.hedge);
            Running<Operation> outdated = std::move(running);
            table.erase(found);
            beginAnew(std::move(outdated));
            return true;
        }
    }
    event(running.operation);
    if (!running.operation.finished()) {
        if constexpr (requires { running.operation.isAnswered(); }) {
            if (running.permit.isLarge() && running.operation.isAnswered() &&
                !std::exchange(running.isDeadlineShortened, true)) {
                const MonoTime soon = m_ports.clock.now() + lateReplyGrace;
                m_timers.cancel(running.deadline);
                running.deadline =
                    startDeadline(table, id, std::min(soon, running.operation.time().deadline));
            }
        }
        return true;
    }
    if constexpr (std::is_same_v<Operation, ReadOperation>)
        m_readRepairs += static_cast<quint64>(running.operation.repaired());
    m_timers.cancel(running.deadline);
    m_timers.cancel(running.hedge);
    table.erase(id);
    return true;
}

template <class Operation, class Reply>
bool Coordinator::feedReply(Table<Operation>& table, NodeId from, const Reply& reply)
{
    bool isAwaited = false;
    const bool isUnderWay = feed(table, reply.to.id, [&](Operation& running) {
        isAwaited = running.replied(from, reply);
        if (!isAwaited)
            m_ids.droppedAsMismatched();
    });
    if (!isUnderWay)
        m_ids.droppedAsUnknown(reply.to.id);
    return isAwaited;
}

template <class Operation>
void Coordinator::feedReadReply(Table<Operation>& table, NodeId from, const wire::ReadReply& reply)
{
    if (!feedReply(table, from, reply))
        return;
    const auto found = table.find(reply.to.id);
    if (found == table.end() || m_largeReads.grow(found->second.permit, reply.set.size()))
        return;
    feed(table, reply.to.id, [](Operation& running) {
        running.giveUp(tooManyLargeRequests(QStringLiteral("Nothing was read.")));
    });
}

template <class Operation>
TimerId Coordinator::startDeadline(Table<Operation>& table, wire::RequestId id, MonoTime due)
{
    return m_timers.startAt(
        due, [this, &table, id] { feed(table, id, [](Operation& running) { running.deadlineReached(); }); });
}

template <class Operation>
Coordinator::Running<Operation>& Coordinator::track(Table<Operation>& table, wire::RequestId id,
                                                    Operation operation, MonoTime deadline,
                                                    LargeRequests::Permit permit)
{
    const TimerId timer = startDeadline(table, id, deadline);
    return table.emplace(id, Running<Operation>{std::move(operation), timer, {}, std::move(permit)})
        .first->second;
}

template <class Operation, class Event>
void Coordinator::feedAll(Table<Operation>& table, Event event)
{
    std::vector<wire::RequestId> ids;
    ids.reserve(table.size());
    for (const auto& [id, running] : table)
        ids.push_back(id);
    std::sort(ids.begin(), ids.end()); // the same order in every run
    for (const wire::RequestId id : ids)
        feed(table, id, event);
}

// ---- reads -----------------------------------------------------------------------------------------------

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

// Unless R complete primaries have answered, an ordinary read decides whether the request has its quorum.
void Coordinator::getFromEveryone(GetRequest request, GetCallback done)
{
    const MonoTime deadline = timeLimitsOf(request.options, m_ports.clock.now()).deadline;
    request.decidesWrite = false;
    const auto asked = [this, request, deadline,
                        done = std::move(done)](const RequestResult<PriorRead>& read) mutable {
        if (!read)
            return done(std::unexpected(read.error()));
        if (read->hasReadQuorum && !request.options.quorum && !request.options.primaryQuorum)
            return done(read->found);
        const auto known = m_priorReads.add(request.key, read->found.siblings);
        request.options.timeout = deadline - m_ports.clock.now();
        get(request,
            [done, known, mayLackWrites = read->found.mayLackWrites](RequestResult<GetResponse> got) {
                if (got) {
                    const bool knewMore = got->siblings.merge(*known);
                    if (knewMore && known->shownAt())
                        got->siblings.hideExpired(*known->shownAt());
                    got->mayLackWrites = mayLackWrites;
                }
                done(std::move(got));
            });
    };
    askEveryone({.key = request.key, .ofWrite = request.options, .done = asked}, deadline);
}

// The write may go on without silent nodes, so each attempt gets half of the time that is left.
void Coordinator::askEveryone(const PriorReadOperation::Request& request, MonoTime deadline)
{
    PriorReadOperation::Request attempt = request;
    attempt.done = [this, request, deadline](RequestResult<PriorRead> read) {
        const bool wasTooSlow = !read && read.error().error.code == ErrorCode::DeadlinePassed;
        if (wasTooSlow && deadline - m_ports.clock.now() >= leastTimeToReadAgain)
            askEveryone(request, deadline);
        else
            request.done(std::move(read));
    };
    auto begin = [this, attempt = std::move(attempt),
                  deadline](std::optional<LargeRequests::Permit> permit) mutable {
        if (!permit) {
            const Error why = tooManyLargeRequests(QStringLiteral("Nothing was read."));
            return attempt.done(std::unexpected(RequestFailure{.error = why, .quorum = {}}));
        }
        const MonoTime now = m_ports.clock.now();
        beginPriorRead(std::move(attempt), now + (deadline - now) / 2, std::move(*permit));
    };
    m_largeReads.admit(request.key, 0, deadline, std::move(begin));
}

void Coordinator::beginPriorRead(PriorReadOperation::Request request, MonoTime deadline,
                                 LargeRequests::Permit permit)
{
    if (std::optional<RequestFailure> refused = validateQuorums(m_ports.peers, request.ofWrite, "w"))
        return request.done(std::unexpected(std::move(*refused)));
    const wire::RequestId id = m_ids.next();
    const MonoTime now = m_ports.clock.now();
    PriorReadOperation operation(id, m_ports, std::move(request), {now, deadline});
    operation.start();
    if (operation.finished())
        return;
    const auto hedge = [this, id] { feed(m_readsBeforeWrites, id, std::mem_fn(&PriorReadOperation::hedge)); };
    track(m_readsBeforeWrites, id, std::move(operation), deadline, std::move(permit)).hedge =
        m_timers.startAt(now + hedgeDelay, hedge);
}

void Coordinator::beginAnew(Running<PriorReadOperation> outdated)
{
    beginPriorRead(outdated.operation.abandon(), outdated.operation.time().deadline,
                   std::move(outdated.permit));
}

// ---- the steps of a write --------------------------------------------------------------------------------

void Coordinator::put(PutRequest&& request, PutCallback done)
{
    const OperationTime time = timeLimitsOf(request.options, m_ports.clock.now());
    PendingWrite write{std::move(request), time, std::move(done)};
    if (tryForwardOverwrite(write))
        return;
    admitWrite(m_largeWrites, time.began, std::move(write),
               [this](PendingWrite&& admitted) { coordinateOrForward(std::move(admitted)); });
}

// The answer to an overwrite holds little more than its value, so the size of the own copy does not matter.
bool Coordinator::tryForwardOverwrite(PendingWrite& write)
{
    const PutRequest& request = write.request;
    return request.replacesAll && request.precondition == Precondition::None && write.hasSmallBody() &&
           !validateQuorums(m_ports.peers, request.options, "w") && m_forwarder.tryForwardAtOnce(write);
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

// A write with a precondition reads the key from a quorum, checks the precondition, and writes.
// DotMinter::mint() checks it again, against writes that this node has taken since. If the write follows
// such a read, the own copy mostly serves instead of a second one.
//
// Two coordinators may each find the precondition met and write: their versions become siblings. All nodes
// forward conditional writes of a key to its first reachable primary, so that takes an unreachable primary or
// a change of the ring. That suits the dialects, and writes that must stay available. For all others a
// majority decides, and decide() only does what comes before and after the decision.
void Coordinator::checkAndWrite(PendingWrite&& write)
{
    if (write.request.replacesAll || write.request.precondition != Precondition::None)
        m_missed.suspectOwnCopies(m_timers.lastStall(m_ports.clock.now()));
    if (write.request.precondition == Precondition::None)
        return catchUpAndWrite(std::move(write));
    if (std::optional<SiblingSet> own = copyInPlaceOfRead(m_ports, m_missed, write.request))
        return writeIfMet(std::make_shared<PendingWrite>(std::move(write)),
                          {.siblings = std::move(*own), .quorum = {}});
    GetRequest read{write.request.key, {.sloppy = write.request.options.sloppy}};
    read.options.timeout = write.time.deadline - m_ports.clock.now();
    const auto waiting = std::make_shared<PendingWrite>(std::move(write));
    const auto check = [this, waiting](const RequestResult<GetResponse>& present) {
        if (present)
            writeIfMet(waiting, *present);
        else
            waiting->fail(notRead(present.error()));
    };
    if (mustAskEveryone(m_ports, m_missed, waiting->request))
        getFromEveryone(std::move(read), check);
    else
        get(std::move(read), check);
}

// Redis's DEL needs its condition only to count. If it finds no value, it still leaves a tombstone where an
// earlier write may turn up.
bool Coordinator::mayHideFailedWrite(const PutRequest& request, const SiblingSet& read) const
{
    if (request.content || !request.replacesAll || request.precondition != Precondition::Present)
        return false;
    const auto isReachable = [this](NodeId node) { return m_ports.peers.isReachable(node); };
    return read.versionCount() > 1 || hasSignsOfFailure(m_ports, m_missed, request) ||
           !std::ranges::all_of(m_ports.peers.ring().nodes(), isReachable) || // any node may be a fallback
           (m_decisions.hasOpenVote && m_decisions.hasOpenVote(request.key));
}

// The write keeps its permit through all attempts.
void Coordinator::writeIfMet(const std::shared_ptr<PendingWrite>& write, const GetResponse& present)
{
    const PutRequest& request = write->request;
    std::optional<RequestFailure> unmet;
    if (!isMet(request.precondition, present.siblings, request.context, request.contextExpiry) ||
        isRenewedSince(request.seenRenewal, present.siblings))
        unmet = preconditionFailed(request.precondition, present);
    if (unmet && !request.content && request.replacesAll)
        m_lateOverwrites.noteNeedlessDelete(request);
    if (unmet && !mayHideFailedWrite(request, present.siblings))
        return write->fail(std::move(*unmet));
    PutRequest attempt = request;
    if (unmet)
        attempt.precondition = Precondition::Absent;
    // Without a context of its own, the write replaces what was checked. An absent key may have tombstones.
    if (request.precondition == Precondition::Absent || request.context.isEmpty())
        attempt.context.merge(present.siblings.context());
    // Values that were written here since the read meet this condition too, so they are replaced as well.
    if (request.precondition == Precondition::Present && request.context.isEmpty())
        attempt.replacesAll = true;
    passToMint(attempt, present);
    const auto written = [this, write, unmet](const RequestResult<PutResponse>& result) {
        if (result && unmet)
            return write->fail(*unmet);
        if (result || result.error().error.code != ErrorCode::PreconditionFailed)
            return write->done(result);
        const MonoTime next = m_ports.clock.now() + retryDelay;
        if (next >= write->time.deadline)
            return write->fail(notDecided());
        m_timers.startAt(next, [this, write] { checkAndWrite(std::move(*write)); });
    };
    catchUpAndWrite({std::move(attempt), write->time, written});
}

// Takes the steps by which a write learns what it must replace. catch_up.h chooses them.
void Coordinator::catchUpAndWrite(PendingWrite&& write)
{
    const CatchUp need = catchUpFor(m_ports, m_missed, write.request);
    if (need.step == CatchUp::Step::None)
        return writeIfAwaited(std::move(write));
    const auto waiting = std::make_shared<PendingWrite>(std::move(write));
    if (need.step == CatchUp::Step::Read)
        return readAndWrite(waiting, need);
    const auto compared = [this, waiting, need](const RequestResult<GetResponse>& equal) {
        if (m_ports.clock.now() >= waiting->time.deadline)
            waiting->fail(caughtUpTooLate());
        else if (equal)
            writeIfAwaited(std::move(*waiting));
        else
            readAndWrite(waiting, need);
    };
    m_batchedReads.compareClocks({waiting->request.key, {.quorum = need.primaries}}, need.clockDigest,
                                 {m_ports.clock.now(), waiting->time.deadline}, compared);
}

void Coordinator::readAndWrite(const std::shared_ptr<PendingWrite>& write, const CatchUp& need)
{
    const auto done = [this, write, need](const RequestResult<PriorRead>& read) {
        if (!read)
            return write->fail(notCaughtUp(read.error()));
        if (m_ports.clock.now() >= write->time.deadline)
            return write->fail(caughtUpTooLate());
        passToMint(write->request, read->found);
        if (!read->found.mayLackWrites)
            return writeIfAwaited(std::move(*write));
        proceedIfAwaited(std::move(*write), [this, need, heard = read->found.quorum](PendingWrite&& awaited) {
            if (!hasPrimaryReturned(heard, m_ports.peers))
                return beginWrite(std::move(awaited), std::nullopt);
            const auto again = std::make_shared<PendingWrite>(std::move(awaited));
            m_timers.startAt(m_ports.clock.now() + pauseBeforeReadingAgain,
                             [this, again, need] { readAndWrite(again, need); });
        });
    };
    askEveryone({.key = write->request.key,
                 .ofWrite = write->request.options,
                 .isRequired = need.isRequired,
                 .done = done},
                write->time.deadline);
}

void Coordinator::passToMint(PutRequest& write, const GetResponse& read)
{
    write.priorRead = m_priorReads.add(write.key, read.siblings);
    write.mayLackWrites = read.mayLackWrites;
}

void Coordinator::writeIfAwaited(PendingWrite&& write)
{
    proceedIfAwaited(std::move(write),
                     [this](PendingWrite&& awaited) { beginWrite(std::move(awaited), std::nullopt); });
}

void Coordinator::proceedIfAwaited(PendingWrite&& write, const WriteStep& next)
{
    const std::optional<ForwardedBy> origin = write.request.origin;
    // A renewal names its version, and its stamp orders it among other renewals.
    const bool replacesUnnamed = write.request.replacesAll && !write.request.renews;
    if (!replacesUnnamed || !origin || !m_lateOverwrites.isInDoubt(*origin, write.time))
        return next(std::move(write));
    const auto waiting = std::make_shared<PendingWrite>(std::move(write));
    const auto proceed = [this, waiting, next](const RequestResult<void>& confirmed) {
        if (std::optional<RequestFailure> refused =
                confirmed ? validateForwarded(waiting->request) : confirmed.error())
            return waiting->fail(std::move(*refused));
        next(std::move(*waiting));
    };
    m_lateOverwrites.confirm(*origin, waiting->time.deadline, proceed);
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
        return m_ports.replica.minter().confirm(kept.hintOwner(), request.key, std::move(*earlier), origin,
                                                minted);
    m_remembered.mintBegan(name);
    if (const std::optional<NodeId> owner = kept.hintOwner())
        m_ports.replica.minter().mintAsHint(*owner, request.key, editOf(request, m_ports.clock.now()), origin,
                                            minted);
    else
        m_ports.replica.minter().mint(request.key, preparedEditOf(request), minted);
}

void Coordinator::mintForBatch(BatchedWrites::Ticket ticket)
{
    const PutRequest& request = BatchedWrites::requestOf(ticket);
    if (!request.idempotencyId.isEmpty())
        m_remembered.mintBegan({request.idempotencyId, request.key});
    m_ports.replica.minter().mint(
        request.key, preparedEditOf(request), [this, ticket](Result<MintedWrite> result) {
            if (const PutRequest& write = BatchedWrites::requestOf(ticket); !write.idempotencyId.isEmpty())
                m_remembered.mintFinished({write.idempotencyId, write.key}, result, m_ports.clock.now());
            m_batchedWrites.minted(ticket, std::move(result));
        });
}

Edit Coordinator::preparedEditOf(const PutRequest& request) const
{
    Edit edit = editOf(request, m_ports.clock.now());
    if (edit.isUpdate && m_prepareUpdate)
        m_prepareUpdate(request.key, edit);
    return edit;
}

void Coordinator::decide(PendingWrite&& write, const WriteStep& propose)
{
    PutRequest& request = write.request;
    // A retry may add a condition to a write that this node has coordinated.
    if (!request.idempotencyId.isEmpty() && m_remembered.knows({request.idempotencyId, request.key}))
        return coordinate(std::move(write));
    if (std::optional<RequestFailure> refused = whyQuorumFails(m_ports, request))
        return write.fail(std::move(*refused));
    const PutRequest copy{
        .key = request.key, .content = {}, .context = {}, .options = request.options, .trace = request.trace};
    write.done = [this, copy, time = write.time,
                  done = std::move(write.done)](RequestResult<PutResponse> chosen) {
        if (!chosen || isMajorityEnough(m_ports, copy) || !isDecidedState(chosen->siblings))
            return done(std::move(chosen));
        const auto spread = [done](RequestResult<PutResponse> result) {
            if (!result)
                result.error().mayExist = true;
            done(std::move(result));
        };
        const WallTime written = chosen->siblings.shownAt().value_or(WallTime());
        beginWrite(
            {copy, time, spread},
            MintedWrite{.dot = chosen->dot, .set = chosen->siblings, .encoded = {}, .written = written});
    };
    const MonoTime now = m_ports.clock.now();
    m_missed.suspectOwnCopies(m_timers.lastStall(now));
    // A write that fallbacks have taken may be on no voter, and its holders answer behind their hints.
    const bool mayBeInHints = m_missed.hasJustMissed(now) &&
                              m_ports.peers.ring().nodes().size() > primariesOf(m_ports, request.key).size();
    if (!mayBeInHints && !mustAskEveryone(m_ports, m_missed, request))
        return propose(std::move(write));
    const auto waiting = std::make_shared<PendingWrite>(std::move(write));
    const auto asked = [this, waiting, propose](const RequestResult<PriorRead>& read) {
        if (read)
            waiting->request.priorRead = m_priorReads.add(waiting->request.key, read->found.siblings);
        propose(std::move(*waiting));
    };
    askEveryone({.key = waiting->request.key,
                 .ofWrite = waiting->request.options,
                 .awaitsAll = mayBeInHints,
                 .done = asked},
                now + (waiting->time.deadline - now) / 4);
}

// ---- writes that other nodes have forwarded --------------------------------------------------------------

void Coordinator::handle(NodeId from, wire::ForwardRequest request)
{
    if (!isUntraced(request.trace)) {
        m_ports.traces.beginAs(request.trace,
                               request.content ? RequestTrace::Kind::Put : RequestTrace::Kind::Delete,
                               request.key, m_ports.clock);
    }
    const ForwardedBy origin{from, request.id};
    PutCallback done = replyingTo(from, request);
    PutRequest put = putRequestOf(std::move(request));
    put.origin = origin;
    const OperationTime time = timeLimitsOf(put.options, m_ports.clock.now());
    admitWrite(m_largeWrites, time.began, {std::move(put), time, std::move(done)},
               [this](PendingWrite&& write) {
                   if (std::optional<RequestFailure> refused = validateForwarded(write.request))
                       return write.fail(std::move(*refused));
                   coordinate(std::move(write));
               });
}

PutCallback Coordinator::replyingTo(NodeId from, const wire::ForwardRequest& request) const
{
    return [this, from, to = wire::replyTo(request), trace = request.trace, wantsSteps = request.wantsSteps,
            key = request.key,
            needsNoValue = request.forwarder.needsNoValue](RequestResult<PutResponse>&& result) {
        if (const std::optional<Error> why = m_ports.peers.whyNotToAcknowledge(); why && result)
            result = std::unexpected(RequestFailure{*why, result->quorum, true});
        if (result && needsNoValue)
            result->siblings = withoutSoleValue(key, result->siblings);
        wire::ForwardReply reply = forwardReply(to, result);
        if (const RequestTrace* traced = wantsSteps ? m_ports.traces.find(trace) : nullptr)
            reply.steps = traced->steps;
        if (!isUntraced(trace))
            m_ports.traces.end(trace, m_ports.clock.now(), result ? QString() : result.error().error.message);
        // If the link is gone, the forwarding node has noticed that too and has answered its client.
        (void)m_ports.transport.send(from, wire::encode(wire::Message(std::move(reply))));
    };
}

std::optional<RequestFailure> Coordinator::validateForwarded(const PutRequest& request) const
{
    if (const std::optional<Error> why = m_ports.peers.whyNotToAcknowledge())
        return RequestFailure{*why, {}, false};
    // A node that is not a primary coordinates a sloppy write, because the forwarding node could reach no
    // primary. But a node that has left the ring must not: it would keep the only copy, as a hint that nobody
    // accepts.
    const NodeId self = m_ports.peers.self();
    const bool isPrimary = m_ports.peers.ring().isPrimary(self, m_ports.replica.slot(request.key));
    if (m_ports.peers.rings().isOutside(self) || (!request.options.sloppy && !isPrimary))
        return notAReplica(m_ports.peers.nameOf(self));
    return validateQuorums(m_ports.peers, request.options, "w");
}

// ---- placements and listings -----------------------------------------------------------------------------

void Coordinator::placement(const Key& key, Position position, PlacementCallback done)
{
    GetCallback compared = [this, key, position,
                            done = std::move(done)](const RequestResult<GetResponse>& equal) mutable {
        const std::vector<NodeId>& primaries = m_ports.peers.ring().preferenceList(slotOf(position));
        if (equal)
            done(placementOfEqualCopies(position, primaries, equal->siblings));
        else
            beginPlacement(primaries, PlacementOperation::AskedAs::Primaries, key, position, std::move(done));
    };
    if (m_placements.size() < manyPlacements || !m_largeReads.isSmall(key, 0, m_ports.clock.now()) ||
        !m_batchedReads.tryCompareAll(key, compared))
        compared(std::unexpected(RequestFailure()));
}

void Coordinator::heldBy(const std::vector<NodeId>& nodes, const Key& key, Position position,
                         PlacementCallback done)
{
    beginPlacement(nodes, PlacementOperation::AskedAs::Any, key, position, std::move(done));
}

void Coordinator::beginPlacement(const std::vector<NodeId>& nodes, PlacementOperation::AskedAs askedAs,
                                 const Key& key, Position position, PlacementCallback done)
{
    const MonoTime now = m_ports.clock.now();
    const OperationTime time{now, now + std::chrono::seconds(2)};
    m_largeReads.admit(
        key, 0, time.deadline,
        [this, nodes, askedAs, key, position, time,
         done = std::move(done)](std::optional<LargeRequests::Permit> permit) mutable {
            const wire::RequestId id = m_ids.next();
            PlacementOperation operation(id, m_ports, key, position, nodes, askedAs, time, std::move(done));
            if (permit)
                operation.start();
            else
                operation.giveUp(tooManyLargeRequests(QStringLiteral("Nothing was read.")));
            if (!operation.finished())
                track(m_placements, id, std::move(operation), time.deadline, std::move(*permit));
        });
}

void Coordinator::keys(const ListRequest& request, KeysCallback done)
{
    ListRequest bounded = request;
    bounded.limit = std::clamp(request.limit, 1, static_cast<int>(wire::maxKeysInPage));
    beginListing(std::move(bounded), timeLimitsOf({}, m_ports.clock.now()), std::move(done));
}

void Coordinator::beginListing(ListRequest page, OperationTime time, KeysCallback done)
{
    if (std::optional<RequestFailure> refused = validateQuorums(m_ports.peers, {}, "r"))
        return done(std::unexpected(std::move(*refused)));
    const wire::RequestId id = m_ids.next();
    KeysOperation operation(id, m_ports, m_ownListings, std::move(page), time, std::move(done));
    operation.start();
    if (!operation.finished())
        track(m_listings, id, std::move(operation), time.deadline);
}

void Coordinator::beginAnew(Running<KeysOperation> outdated)
{
    const OperationTime time = outdated.operation.time();
    KeysOperation::Unanswered listing = outdated.operation.abandon();
    beginListing(std::move(listing.page), time, std::move(listing.done));
}

// ---- replies and other events ----------------------------------------------------------------------------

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
