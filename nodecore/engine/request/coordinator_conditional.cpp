// SPDX-License-Identifier: GPL-3.0-or-later
// Coordinator: writes with a precondition. The coordinator reads the key from a quorum, checks the
// precondition, and writes. DotMinter::mint() checks it again, against writes that this node has taken since.
//
// Two coordinators may each find the precondition met and write: their versions become siblings. All nodes
// forward conditional writes of a key to its first reachable primary, so that takes an unreachable primary or
// a change of the ring.
#include "nodecore/engine/request/coordinator.h"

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

// The write keeps its permit through all attempts.
void Coordinator::writeIfMet(const std::shared_ptr<PendingWrite>& write, const GetResponse& present)
{
    const PutRequest& request = write->request;
    if (!isMet(request.precondition, present.siblings, request.context, request.contextExpiry))
        return write->fail(preconditionFailed(request.precondition, present));
    PutRequest attempt = request;
    // Without a context of its own, the write replaces what was checked. An absent key may have tombstones.
    if (request.precondition == Precondition::Absent || request.context.isEmpty())
        attempt.context.merge(present.siblings.context());
    // Values that were written here since the read meet this condition too, so they are replaced as well.
    if (request.precondition == Precondition::Present && request.context.isEmpty())
        attempt.replacesAll = true;
    passToMint(attempt, present);
    const auto written = [this, write](const RequestResult<PutResponse>& result) {
        if (result || result.error().error.code != ErrorCode::PreconditionFailed)
            return write->done(result);
        const MonoTime next = m_ports.clock.now() + retryDelay;
        if (next >= write->time.deadline)
            return write->fail(notDecided());
        m_timers.startAt(next, [this, write] { checkAndWrite(std::move(*write)); });
    };
    catchUpAndWrite({std::move(attempt), write->time, written});
}

} // namespace ringmaster
