// SPDX-License-Identifier: GPL-3.0-or-later
// Counts a node's client requests, and measures the latency of those that succeed.
#pragma once

#include "nodecore/base/duration_histogram.h"
#include "nodecore/engine/node/node_view.h"
#include "nodecore/engine/request/request_trace.h"

namespace ringmaster {

class RequestMeter {
public:
    explicit RequestMeter(MonoTime now)
        : m_windowBegan(now)
    {}

    // failed: why the request failed; nothing if it succeeded.
    void count(RequestTrace::Kind kind, Duration took, std::optional<ErrorCode> failed, MonoTime now);
    // Returns the rate over the last full second, zero if nothing has happened for two seconds.
    double perSecond(MonoTime now) const;
    // Fills in the counters, rates and latencies; all other fields keep their defaults.
    StatsView view(MonoTime now) const;

private:
    void turnWindow(MonoTime now);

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
};

} // namespace ringmaster
