// SPDX-License-Identifier: GPL-3.0-or-later
// Coordinator: takes the steps by which a write learns what it must replace. catch_up.h chooses them.
#include "nodecore/engine/request/running_operations.h"
#include "nodecore/engine/wire/hello.h"

#include <chrono>
#include <memory>
#include <utility>

namespace ringmaster {

namespace {

// With less time left, a write does not read again.
constexpr Duration leastTimeToReadAgain = std::chrono::milliseconds(100);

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
    readBefore(write, need, [this, write](const PriorRead& read) {
        const quint16 inUse = m_ports.transport.versionInUse().value_or(protocolVersion);
        write->request.priorRead = m_priorReads.add(write->request.key, read.siblings);
        write->request.mayLackWrites = !read.isComplete && inUse >= firstVersionWithUnknownExpiry;
        writeIfAwaited(std::move(*write));
    });
}

// The write may go on without silent nodes, so each attempt gets half of the time that is left.
void Coordinator::readBefore(const std::shared_ptr<PendingWrite>& write, const CatchUp& need,
                             std::function<void(const PriorRead&)> next)
{
    const auto done = [this, write, need, next = std::move(next)](const RequestResult<PriorRead>& read) {
        const Duration left = write->time.deadline - m_ports.clock.now();
        if (read)
            return left > Duration::zero() ? next(*read) : write->fail(caughtUpTooLate());
        if (read.error().error.code == ErrorCode::DeadlinePassed && left >= leastTimeToReadAgain)
            return readBefore(write, need, next);
        write->fail(notCaughtUp(read.error()));
    };
    const auto begin = [this, write, need, done](std::optional<LargeRequests::Permit> permit) {
        if (!permit)
            return write->fail(
                {.error = tooManyLargeRequests(QStringLiteral("Nothing was written.")), .quorum = {}});
        const MonoTime now = m_ports.clock.now();
        beginPriorRead({.key = write->request.key,
                        .ofWrite = write->request.options,
                        .isRequired = need.isRequired,
                        .done = done},
                       now + (write->time.deadline - now) / 2, std::move(*permit));
    };
    m_largeReads.admit(write->request.key, 0, write->time.deadline, begin);
}

void Coordinator::beginPriorRead(PriorReadOperation::Request request, MonoTime deadline,
                                 LargeRequests::Permit permit)
{
    if (std::optional<RequestFailure> refused = validateQuorums(m_ports.peers, request.ofWrite, "w"))
        return request.done(tl::make_unexpected(std::move(*refused)));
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
