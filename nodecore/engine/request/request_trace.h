// SPDX-License-Identifier: GPL-3.0-or-later
// The trace of a request: its messages, replies, versions, hints and repairs, with times. For display only:
// no decision depends on it.
#pragma once

#include "nodecore/base/env/clock.h"
#include "nodecore/base/key.h"
#include "nodecore/base/types.h"
#include "nodecore/engine/request/correlation_id.h"
#include "nodecore/engine/wire/trace_step.h"

#include <optional>
#include <unordered_map>
#include <vector>

namespace ringmaster {

struct RequestTrace {
    enum class Kind : quint8 { Get, Put, Delete };
    enum class Outcome : quint8 { UnderWay, Ok, Failed };

    TraceId id;
    Kind kind = Kind::Get;
    Key key = Key::placeholder();
    WallTime beganWall; // by this node's clock
    MonoTime beganMono; // the same moment
    Outcome outcome = Outcome::UnderWay;
    Duration took{0};          // until the client was answered
    int needed = 0;            // R or W
    QString error;             // the client's error message; empty if the request succeeded
    CorrelationId correlation; // the client's; empty if another node received the request
    std::vector<TraceStep> steps;
};

// The most recent requests that this node received or coordinated, in memory. All functions ignore the id of
// a trace that has been dropped.
//
// Not thread-safe.
class TraceLog {
public:
    static constexpr size_t maxTraces = 1000;
    static constexpr size_t maxSteps = 200; // per trace; later steps are dropped

    // The first id is idBase + 1. Pass a random number, so that no two nodes use the same ids.
    explicit TraceLog(quint64 idBase)
        : m_lastId(idBase)
    {}

    TraceId begin(RequestTrace::Kind kind, const Key& key, const Clock& clock,
                  const CorrelationId& correlation = {});
    // Begins a trace with the id that another node gave to the request: this node coordinates it.
    void beginAs(TraceId id, RequestTrace::Kind kind, const Key& key, const Clock& clock,
                 const CorrelationId& correlation = {});
    void setNeeded(TraceId id, int quorum);
    // Adds a step and sets its time.
    void step(TraceId id, MonoTime now, TraceStep step);
    // Adds the steps of another node's trace, whose times count from `then`.
    void append(TraceId id, MonoTime then, const std::vector<TraceStep>& steps);
    void end(TraceId id, MonoTime now, const QString& error); // error is empty on success

    const RequestTrace* find(TraceId id) const;
    // Newest first.
    std::vector<RequestTrace> latest(size_t most) const;

private:
    RequestTrace* findMutable(TraceId id);

    std::vector<RequestTrace> m_traces; // a circular buffer: when full, m_next is the oldest
    size_t m_next = 0;
    std::unordered_map<quint64, size_t> m_places;
    quint64 m_lastId;
};

} // namespace ringmaster
