// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/request/trace_budget.h"

#include "nodecore/engine/request/operation.h"

namespace ringmaster {

namespace {

class EarlierClock final : public Clock {
public:
    EarlierClock(const Clock& clock, MonoTime then)
        : m_clock(clock)
        , m_then(then)
    {}
    MonoTime now() const override { return m_then; }
    WallTime wallNow() const override
    {
        return {m_clock.wallNow().msSinceEpoch - (m_clock.now() - m_then) / std::chrono::milliseconds(1)};
    }

private:
    const Clock& m_clock;
    MonoTime m_then;
};

} // namespace

bool TraceBudget::takeTurn(MonoTime now)
{
    if (now < m_suspendedUntil)
        return true;
    if (m_perSecond <= 0 || m_spentUntil - now >= burst)
        return false;
    m_spentUntil = std::max(m_spentUntil, now) + Duration(std::chrono::seconds(1)) / m_perSecond;
    return true;
}

TraceBudget::Request TraceBudget::begin(RequestTrace::Kind kind, const Key& key,
                                        const RequestOptions& options)
{
    const MonoTime now = m_clock.now();
    const TraceId trace = options.wantsTrace || takeTurn(now)
                              ? m_log.begin(kind, key, m_clock, options.correlation)
                              : TraceId{++m_lastId};
    return {.kind = kind, .key = key, .correlation = options.correlation, .began = now, .trace = trace};
}

void TraceBudget::end(const Request& request, const QuorumReport& report, const QString& error, MonoTime now)
{
    if (isUntraced(request.trace)) {
        if (error.isEmpty() && now - request.began < slowFrom)
            return;
        traceAfterwards(request, report, now);
    }
    m_log.end(request.trace, now, error);
}

void TraceBudget::traceAfterwards(const Request& request, const QuorumReport& report, MonoTime now)
{
    m_log.beginAs(request.trace, request.kind, request.key, EarlierClock(m_clock, request.began),
                  request.correlation);
    m_log.setNeeded(request.trace, report.needed);
    for (const QuorumReport::Answer& answer : report.answered)
        m_log.step(request.trace, request.began + answer.after,
                   {TraceEvent::Answered, answer.node, answer.role == ReplicaRole::Fallback});
    for (const QuorumReport::Missing& missing : report.missing) {
        m_log.step(request.trace, now,
                   {.event = TraceEvent::Missing,
                    .node = missing.node,
                    .fallback = missing.role == ReplicaRole::Fallback,
                    .detail = describeMissing(missing.reason, missing.detail)});
    }
}

} // namespace ringmaster
