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

bool TraceBudget::wouldTrace(const RequestOptions& options, MonoTime now) const
{
    return options.wantsTrace || now < m_suspendedUntil ||
           (m_interval > Duration::zero() && (m_spentUntil - now < burst || now >= m_nextSample));
}

// The debt beyond the burst bridges the pauses of a load that comes in waves.
void TraceBudget::spend(MonoTime now)
{
    m_spentUntil =
        std::min(std::max(m_spentUntil, now) + m_interval, now + burst + sampleDivisor * m_interval);
}

TraceId TraceBudget::skip(MonoTime now)
{
    spend(now);
    return {++m_lastId};
}

TraceBudget::Request TraceBudget::begin(RequestTrace::Kind kind, const Key& key,
                                        const RequestOptions& options)
{
    const MonoTime now = m_clock.now();
    TraceId trace;
    if (wouldTrace(options, now)) {
        if (!options.wantsTrace) {
            spend(now);
            m_nextSample = now + sampleDivisor * m_interval;
        }
        trace = m_log.begin(kind, key, m_clock, options.correlation);
    } else {
        trace = skip(now);
    }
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
