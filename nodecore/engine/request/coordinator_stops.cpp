// SPDX-License-Identifier: GPL-3.0-or-later
// Coordinator: writes that a stopping primary would have decided.
//
// That primary still acknowledges what was forwarded before its notice. If the next primary decided
// meanwhile, two writes could meet the same condition, and two overwrites would become siblings. So all
// writes for the first primary wait until the stopping one is gone.
#include "nodecore/engine/request/coordinator.h"
#include "nodecore/engine/request/forwarding.h"

#include <algorithm>
#include <chrono>
#include <memory>

namespace ringmaster {

namespace {

constexpr Duration lookAgainAfter = std::chrono::milliseconds(5);

RequestFailure primaryStillStops(const PutRequest& request)
{
    return {
        .error = {ErrorCode::DeadlinePassed,
                  QStringLiteral("The deadline passed while the node that decides this write was stopping. "
                                 "This request has written nothing.")},
        .quorum = {},
        .mayExist = !request.idempotencyId.isEmpty()};
}

} // namespace

bool Coordinator::isDecidedByStoppingPrimary(const PutRequest& request) const
{
    if (!isForFirstPrimary(request))
        return false;
    const PeerDirectory& peers = m_ports.peers;
    const std::vector<NodeId>& primaries = primariesOf(request.key);
    const auto first = std::ranges::find_if(primaries, [&](NodeId node) {
        return (peers.isReachable(node) || peers.isStopping(node)) && !whyPassedOver(node, request);
    });
    return first != primaries.end() && peers.isStopping(*first);
}

void Coordinator::forwardAfterStop(PutRequest&& request, OperationTime time, PutCallback done,
                                   LargeRequests::Permit permit)
{
    const MonoTime next = m_ports.clock.now() + lookAgainAfter;
    if (next >= time.deadline)
        return done(tl::make_unexpected(primaryStillStops(request)));
    const auto held = std::make_shared<LargeRequests::Permit>(std::move(permit));
    m_timers.startAt(next,
                     [this, request = std::move(request), time, done = std::move(done), held]() mutable {
                         coordinateOrForward(std::move(request), time, std::move(done), std::move(*held));
                     });
}

} // namespace ringmaster
