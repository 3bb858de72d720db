// SPDX-License-Identifier: GPL-3.0-or-later
// Coordinator: writes with a precondition. The coordinator reads the key from a quorum, checks the
// precondition, and writes. DotMinter::mint() checks it again, against writes that this node has taken since.
//
// Two coordinators may each find the precondition met and write: their versions become siblings. All nodes
// forward conditional writes of a key to its first reachable primary, so that takes an unreachable primary or
// a change of the ring. That suits the dialects, and writes that must stay available. For all others a
// majority decides, and the coordinator only does what comes before and after the decision.
#include "nodecore/engine/request/coordinator.h"
#include "nodecore/engine/request/coordinator_choice.h"
#include "nodecore/engine/version/metadata.h"
#include "nodecore/engine/version/strict_prefixes.h"

namespace ringmaster {

namespace {

// After a write that is being stored here has changed the key. Only durable versions are shown to clients, so
// the next read has to wait for that write.
constexpr Duration retryDelay = std::chrono::milliseconds(2);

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

} // namespace

void Coordinator::checkAndWrite(PendingWrite&& write)
{
    if (write.request.replacesAll || write.request.precondition != Precondition::None)
        m_missed.suspectOwnCopies(m_timers.lastStall(m_ports.clock.now()));
    if (write.request.precondition == Precondition::None)
        return catchUpAndWrite(std::move(write));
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
    m_missed.suspectOwnCopies(m_timers.lastStall(m_ports.clock.now()));
    if (!mustAskEveryone(m_ports, m_missed, request))
        return propose(std::move(write));
    const auto waiting = std::make_shared<PendingWrite>(std::move(write));
    const auto asked = [this, waiting, propose](const RequestResult<PriorRead>& read) {
        if (read)
            waiting->request.priorRead = m_priorReads.add(waiting->request.key, read->found.siblings);
        propose(std::move(*waiting));
    };
    const MonoTime now = m_ports.clock.now();
    askEveryone({.key = waiting->request.key, .ofWrite = waiting->request.options, .done = asked},
                now + (waiting->time.deadline - now) / 4);
}

} // namespace ringmaster
