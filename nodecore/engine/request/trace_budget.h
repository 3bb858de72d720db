// SPDX-License-Identifier: GPL-3.0-or-later
// Decides which requests are traced step by step: all up to a rate, a sample above that rate, and those whose
// clients ask for it. If another request fails or is slow, it gets a trace afterwards, from its QuorumReport.
// The decision never changes the way that a request takes.
//
// Not thread-safe.
#pragma once

#include "nodecore/engine/request/client_request.h"
#include "nodecore/engine/request/request_trace.h"

namespace ringmaster {

// The ids of requests that are not traced step by step begin with 16 ones, so every node can tell them.
inline constexpr quint64 firstUntracedId = 0xFFFFULL << 48;
constexpr bool isUntraced(TraceId id)
{
    return id.value >= firstUntracedId;
}

class TraceBudget {
public:
    static constexpr Duration slowFrom = std::chrono::milliseconds(250);
    // After a pause, the traces of this much time may begin at once.
    static constexpr Duration burst = std::chrono::seconds(1);
    // Above the rate, only this part of the rate is traced, so a trace stays in the log for longer.
    static constexpr int sampleDivisor = 10;

    struct Request {
        RequestTrace::Kind kind;
        Key key;
        CorrelationId correlation;
        MonoTime began;
        TraceId trace;
    };

    // idBase: a random number. The references must outlive the budget.
    TraceBudget(TraceLog& log, const Clock& clock, int perSecond, quint64 idBase)
        : m_log(log)
        , m_clock(clock)
        , m_interval(perSecond > 0 ? Duration(std::chrono::seconds(1)) / perSecond : Duration::zero())
        , m_lastId(firstUntracedId | idBase >> 17)
    {}

    // Gives the request an id, whether it is traced or not.
    Request begin(RequestTrace::Kind kind, const Key& key, const RequestOptions& options);
    // error: empty on success.
    void end(const Request& request, const QuorumReport& report, const QString& error, MonoTime now);

    bool wouldTrace(const RequestOptions& options, MonoTime now) const;
    // Counts a request that gets no trace, and returns its id.
    TraceId skip(MonoTime now);

    // Traces all requests for a few seconds.
    void suspend() { m_suspendedUntil = m_clock.now() + std::chrono::seconds(4); }

private:
    void spend(MonoTime now);
    void traceAfterwards(const Request& request, const QuorumReport& report, MonoTime now);

    TraceLog& m_log;
    const Clock& m_clock;
    const Duration m_interval; // between two requests at the rate; zero: none is traced
    quint64 m_lastId;
    MonoTime m_suspendedUntil;
    MonoTime m_spentUntil; // the requests so far have used up the rate until then
    MonoTime m_nextSample;
};

} // namespace ringmaster
