// SPDX-License-Identifier: GPL-3.0-or-later
// Counts and traces the requests of a node's clients, measures the latency of those that succeed, and
// publishes each that has ended.
#pragma once

#include "nodecore/base/duration_histogram.h"
#include "nodecore/engine/node/inspection/hot_spots.h"
#include "nodecore/engine/node/node_event.h"
#include "nodecore/engine/node/services.h"
#include "nodecore/engine/request/trace_budget.h"

#include <map>
#include <optional>
#include <vector>

namespace ringmaster {

class RequestWatch final : public TraceService {
public:
    // idBase: see TraceBudget. The references must outlive this object.
    RequestWatch(const Clock& clock, Random& random, NodePublisher publisher, int tracesPerSecond,
                 quint64 idBase)
        : m_publisher(publisher)
        , m_windowBegan(clock.now())
        , m_log(random.next() / 2) // far below firstUntracedId
        , m_budget(m_log, clock, tracesPerSecond, idBase)
    {}

    TraceBudget& budget() { return m_budget; }
    // Ends a request that budget() has begun, and gives its report the trace. failure: null after a success.
    void finish(const TraceBudget::Request& request, Slot slot, QuorumReport& quorum, const Error* failure,
                MonoTime now);
    // Counts and publishes a request whose trace has ended. Returns the report of the event.
    QuorumReport count(RequestFinished request, Slot slot, std::optional<ErrorCode> failure, MonoTime now);

    // Returns the rate over the last full second, zero if nothing has happened for two seconds.
    double perSecond(MonoTime now) const;
    // Fills in the counters, rates and latencies; all other fields keep their defaults.
    StatsView view(MonoTime now) const;

    TraceLog& log() { return m_log; }
    HotSpotCounter& hotSpots() { return m_hotSpots; }

    std::vector<RequestTrace> traces(size_t most) const override { return m_log.latest(most); }
    std::optional<RequestTrace> trace(TraceId id) const override;
    void followTraces() override { m_budget.suspend(); }

private:
    // failed: why the request failed; nothing if it succeeded.
    void measure(RequestTrace::Kind kind, Duration took, std::optional<ErrorCode> failed, MonoTime now);
    void turnWindow(MonoTime now);

    NodePublisher m_publisher;
    quint64 m_gets = 0;
    quint64 m_puts = 0;
    quint64 m_deletes = 0;
    std::map<ErrorCode, quint64> m_failures;
    LatencyHistogram m_getLatency;
    LatencyHistogram m_putLatency; // includes deletes
    LatencyHistogram m_allGets;    // these two do not age
    LatencyHistogram m_allPuts;
    MonoTime m_windowBegan;
    quint64 m_inWindow = 0;
    double m_lastRate = 0;
    HotSpotCounter m_hotSpots{m_windowBegan};
    TraceLog m_log;
    TraceBudget m_budget;
};

} // namespace ringmaster
