// SPDX-License-Identifier: GPL-3.0-or-later
// Counts, times and traces the requests of a node's clients, and publishes each that has ended.
#pragma once

#include "nodecore/engine/node/inspection/hot_spots.h"
#include "nodecore/engine/node/node_event.h"
#include "nodecore/engine/node/request_meter.h"
#include "nodecore/engine/node/services.h"
#include "nodecore/engine/request/trace_budget.h"

#include <optional>
#include <vector>

namespace ringmaster {

class RequestWatch final : public TraceService {
public:
    // idBase: see TraceBudget. The references must outlive this object.
    RequestWatch(const Clock& clock, Random& random, NodePublisher publisher, int tracesPerSecond,
                 quint64 idBase)
        : m_publisher(publisher)
        , m_began(clock.now())
        , m_log(random.next() / 2) // far below firstUntracedId
        , m_budget(m_log, clock, tracesPerSecond, idBase)
    {}

    TraceBudget& budget() { return m_budget; }
    // Ends a request that budget() has begun, and gives its report the trace. failure: null after a success.
    void finish(const TraceBudget::Request& request, Slot slot, QuorumReport& quorum, const Error* failure,
                MonoTime now);
    // Counts and publishes a request whose trace has ended. Returns the report of the event.
    QuorumReport count(RequestFinished request, Slot slot, std::optional<ErrorCode> failure, MonoTime now);

    TraceLog& log() { return m_log; }
    const RequestMeter& meter() const { return m_meter; }
    HotSpotCounter& hotSpots() { return m_hotSpots; }

    std::vector<RequestTrace> traces(size_t most) const override { return m_log.latest(most); }
    std::optional<RequestTrace> trace(TraceId id) const override;
    void followTraces() override { m_budget.suspend(); }

private:
    NodePublisher m_publisher;
    MonoTime m_began;
    RequestMeter m_meter{m_began};
    HotSpotCounter m_hotSpots{m_began};
    TraceLog m_log;
    TraceBudget m_budget;
};

} // namespace ringmaster
