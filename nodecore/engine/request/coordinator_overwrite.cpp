// SPDX-License-Identifier: GPL-3.0-or-later
// Coordinator: takes the steps by which a write learns what it must replace. catch_up.h chooses them.
#include "nodecore/engine/request/running_operations.h"

#include <algorithm>
#include <chrono>
#include <memory>
#include <utility>

namespace ringmaster {

namespace {

// With less time left, a write does not read again.
constexpr Duration leastTimeToReadAgain = std::chrono::milliseconds(100);
constexpr Duration pauseBeforeReadingAgain = std::chrono::milliseconds(2);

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

} // namespace

// The answer to an overwrite holds little more than its value, so the size of the own copy does not matter.
bool Coordinator::tryForwardOverwrite(PendingWrite& write)
{
    const PutRequest& request = write.request;
    return request.replacesAll && request.precondition == Precondition::None && write.hasSmallBody() &&
           !validateQuorums(m_ports.peers, request.options, "w") && m_forwarder.tryForwardAtOnce(write);
}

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
        m_forwardService.proceedIfAwaited(
            std::move(*write), [this, need, heard = read->found.quorum](PendingWrite&& awaited) {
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

} // namespace ringmaster
