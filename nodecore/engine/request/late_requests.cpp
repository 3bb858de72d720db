// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/request/late_requests.h"

#include <chrono>

namespace ringmaster {

std::optional<RequestFailure> refusalIfLate(const PutRequest& write, const Timers& timers, MonoTime now)
{
    const std::optional<MonoTime> receivedAt = write.options.receivedAt;
    if (!receivedAt || timers.lastHang(now) <= *receivedAt)
        return std::nullopt;
    return RequestFailure{
        .error = {ErrorCode::Unavailable,
                  QStringLiteral("A node has stood still while this request waited there, so the client may "
                                 "have given it up. This request has written nothing; try again.")},
        .quorum = {},
        .mayExist = !write.idempotencyId.isEmpty()}; // by an attempt at another node
}

wire::ForwardCheck answerForAwaited(wire::RequestId id, const PutRequest& write, MonoTime deadline,
                                    const Timers& timers, MonoTime now)
{
    const auto left = std::chrono::floor<std::chrono::milliseconds>(deadline - now);
    if (left.count() <= 0 || refusalIfLate(write, timers, now))
        return {.id = id, .step = wire::ForwardCheck::Step::GivenUp};
    return {
        .id = id, .step = wire::ForwardCheck::Step::Awaited, .leftMs = static_cast<quint32>(left.count())};
}

} // namespace ringmaster
