// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/node/request_watch.h"

#include <utility>

namespace ringmaster {

namespace {

constexpr Duration window = std::chrono::seconds(1);

double rate(quint64 count, Duration over)
{
    return static_cast<double>(count) / std::chrono::duration<double>(over).count();
}

} // namespace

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
    measure(request.kind, request.took, failure, now);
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

void RequestWatch::measure(RequestTrace::Kind kind, Duration took, std::optional<ErrorCode> failed,
                           MonoTime now)
{
    turnWindow(now);
    ++m_inWindow;
    const bool isRead = kind == RequestTrace::Kind::Get;
    quint64& requests = isRead ? m_gets : kind == RequestTrace::Kind::Put ? m_puts : m_deletes;
    ++requests;
    if (failed) {
        // A node without a quorum refuses within microseconds. That would look like the best of latencies.
        ++m_failures[*failed];
        return;
    }
    (isRead ? m_getLatency : m_putLatency).add(took);
    (isRead ? m_allGets : m_allPuts).add(took);
}

void RequestWatch::turnWindow(MonoTime now)
{
    const Duration passed = now - m_windowBegan;
    if (passed < window)
        return;
    m_lastRate = rate(m_inWindow, passed);
    m_inWindow = 0;
    m_windowBegan = now;
    m_getLatency.age();
    m_putLatency.age();
}

double RequestWatch::perSecond(MonoTime now) const
{
    const Duration passed = now - m_windowBegan;
    if (passed >= 2 * window)
        return 0;
    return passed < window ? m_lastRate : rate(m_inWindow, passed);
}

StatsView RequestWatch::view(MonoTime now) const
{
    StatsView view;
    view.gets = m_gets;
    view.puts = m_puts;
    view.deletes = m_deletes;
    for (const auto& [why, count] : m_failures)
        view.failed += count;
    view.failures = m_failures;
    view.requestsPerSecond = perSecond(now);
    view.getLatency = {m_getLatency.percentile(0.5), m_getLatency.percentile(0.99)};
    view.putLatency = {m_putLatency.percentile(0.5), m_putLatency.percentile(0.99)};
    view.allGets = m_allGets;
    view.allPuts = m_allPuts;
    return view;
}

} // namespace ringmaster
