// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/node/request_meter.h"

namespace ringmaster {

namespace {

constexpr Duration window = std::chrono::seconds(1);

double rate(quint64 count, Duration over)
{
    return static_cast<double>(count) / std::chrono::duration<double>(over).count();
}

} // namespace

void RequestMeter::count(RequestTrace::Kind kind, Duration took, std::optional<ErrorCode> failed,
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

void RequestMeter::turnWindow(MonoTime now)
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

double RequestMeter::perSecond(MonoTime now) const
{
    const Duration passed = now - m_windowBegan;
    if (passed >= 2 * window)
        return 0;
    return passed < window ? m_lastRate : rate(m_inWindow, passed);
}

StatsView RequestMeter::view(MonoTime now) const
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
