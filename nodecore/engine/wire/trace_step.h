// SPDX-License-Identifier: GPL-3.0-or-later
// One event of a request, as its coordinator saw it. Plain values, which are returned to the node that
// forwarded the request.
#pragma once

#include "nodecore/base/types.h"
#include "nodecore/engine/version/version_vector.h"

#include <QString>

#include <optional>
#include <vector>

namespace ringmaster {

using TraceId = StrongId<struct TraceIdTag>; // 0: no trace

enum class TraceEvent : quint8 {
    Forwarded,    // to `node`, which coordinates the request
    Minted,       // a dot is durable on `node`, the coordinator
    Asked,        // a request was sent to `node`
    Answered,     // `dots` are the versions that it holds, for a read
    Missing,      // `node` will not answer; `detail` says why
    QuorumMet,    // the client has been answered
    Failed,       // the client has received an error
    HintKept,     // `node` keeps the write for `owner`
    HintReturned, // `node` has delivered it to `owner`
    Repaired,     // `node` was sent the versions that it lacked, after a read
};

struct TraceStep {
    // Limits for recorded and received steps.
    static constexpr size_t maxDots = 16;
    static constexpr qsizetype maxDetailBytes = 256;

    TraceEvent event = TraceEvent::Asked;
    NodeId node = {};
    bool fallback = false;            // `node` is a fallback for `owner`; otherwise it is a primary
    std::optional<NodeId> owner = {}; // for fallbacks and hints
    std::vector<Dot> dots = {};       // the first ones
    QString detail = {};
    Duration at{0}; // since the request began

    friend bool operator==(const TraceStep&, const TraceStep&) = default;
};

} // namespace ringmaster
