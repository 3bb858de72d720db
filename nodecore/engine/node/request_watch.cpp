// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/node/request_watch.h"

#include <utility>

namespace ringmaster {

void RequestWatch::finish(const TraceBudget::Request& request, Slot slot, QuorumReport& quorum,
                          const Error* failure, MonoTime now)
{
    quorum.trace = request.trace;
    m_budget.end(request, quorum, failure != nullptr ? failure->message : QString(), now);
    // The event borrows the report, which saves two allocations for each request.
    quorum = count({request.kind, request.key, failure == nullptr, now - request.began, std::move(quorum),
                    request.correlation},
                   slot, failure != nullptr ? std::optional(failure->code) : std::nullopt, now);
}

QuorumReport RequestWatch::count(RequestFinished request, Slot slot, std::optional<ErrorCode> failure,
                                 MonoTime now)
{
    m_meter.count(request.kind, request.took, failure, now);
    m_hotSpots.count(request.key, slot, now);
    NodeEvent event = std::move(request);
    m_publisher.publish(event);
    return std::move(std::get<RequestFinished>(event).quorum);
}

std::optional<RequestTrace> RequestWatch::trace(TraceId id) const
{
    const RequestTrace* found = m_log.find(id);
    return found != nullptr ? std::optional(*found) : std::nullopt;
}

} // namespace ringmaster
