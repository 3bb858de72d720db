// SPDX-License-Identifier: GPL-3.0-or-later
// Coordinator: writes with a precondition. The coordinator reads the key from a quorum, checks the
// precondition, and writes. Replica::mint() checks it again, against writes that this node has taken since.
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

void Coordinator::checkAndWrite(PutRequest&& request, OperationTime time, PutCallback done,
                                LargeRequests::Permit permit)
{
    if (mustReadBeforeMinting(request)) {
        return readBeforeOverwrite(
            std::move(request), time, std::move(done), std::move(permit),
            [this, time](PutRequest read, PutCallback answer, LargeRequests::Permit held) {
                writeIfAwaited(std::move(read), time, std::move(answer), std::move(held));
            });
    }
    if (request.precondition == Precondition::None)
        return writeIfAwaited(std::move(request), time, std::move(done), std::move(permit));
    GetRequest read{request.key, {.sloppy = request.options.sloppy}};
    if (isUntraced(request.trace))
        read.trace = request.trace; // so it may go in a batch
    read.options.timeout = time.deadline - m_ports.clock.now();
    const auto held = std::make_shared<LargeRequests::Permit>(std::move(permit));
    get(std::move(read), [this, request = std::move(request), time, done = std::move(done),
                          held](const RequestResult<GetResponse>& present) mutable {
        if (!present)
            return done(tl::make_unexpected(notRead(present.error())));
        if (!isMet(request.precondition, present->siblings, request.context, request.contextExpiry))
            return done(tl::make_unexpected(preconditionFailed(request.precondition, *present)));
        PutRequest write = request;
        // Without a context of its own, the write replaces what was checked. An absent key may have
        // tombstones.
        if (request.precondition == Precondition::Absent || request.context.isEmpty())
            write.context.merge(present->siblings.context());
        // Values that were written here since the read meet this condition too, so they are replaced as well.
        if (request.precondition == Precondition::Present && request.context.isEmpty())
            write.replacesAll = true;
        const auto written = [this, request = std::move(request), time, done = std::move(done),
                              held](const RequestResult<PutResponse>& result) mutable {
            if (result || result.error().error.code != ErrorCode::PreconditionFailed)
                return done(result);
            if (m_ports.clock.now() + retryDelay >= time.deadline)
                return done(tl::make_unexpected(notDecided()));
            m_timers.startAt(m_ports.clock.now() + retryDelay, [this, request, time, done, held] {
                checkAndWrite(PutRequest(request), time, done, std::move(*held));
            });
        };
        writeIfAwaited(std::move(write), time, written, {});
    });
}

} // namespace ringmaster
