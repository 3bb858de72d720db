// SPDX-License-Identifier: GPL-3.0-or-later
// Counts the events of a node for its metrics. A plain value.
#pragma once

#include "nodecore/base/duration_histogram.h"
#include "nodecore/engine/node/node_event.h"

#include <map>

namespace ringmaster {

struct EventMeter {
    struct Latencies {
        LatencyHistogram succeeded;
        LatencyHistogram failed;
    };

    std::map<RequestTrace::Kind, Latencies> requests{
        {RequestTrace::Kind::Get, {}}, {RequestTrace::Kind::Put, {}}, {RequestTrace::Kind::Delete, {}}};
    quint64 ringChanges = 0;

    void count(const NodeEvent& event)
    {
        if (const auto* request = std::get_if<RequestFinished>(&event)) {
            Latencies& latencies = requests[request->kind];
            (request->ok ? latencies.succeeded : latencies.failed).add(request->took);
        }
        ringChanges += std::holds_alternative<RingChanged>(event) ? 1 : 0;
    }
};

} // namespace ringmaster
