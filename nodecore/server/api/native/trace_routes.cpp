// SPDX-License-Identifier: GPL-3.0-or-later
// Routes for traces of recent requests.
#include "nodecore/protocol/answers/fields.h"
#include "nodecore/protocol/answers/traces.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/field.h"
#include "nodecore/protocol/words/parameter.h"
#include "nodecore/protocol/words/request_words.h"
#include "nodecore/server/api/native/routes.h"
#include "nodecore/server/api/node_json.h"

#include <charconv>

namespace ringmaster {

namespace {

constexpr int defaultTraces = 50;
constexpr qsizetype idDigits = 16;

// Returns true if the node's role matters in this step. A node that forwards a request, or keeps a hint on
// its own, has none.
bool hasRole(const TraceStep& step)
{
    switch (step.event) {
    case TraceEvent::Minted:
    case TraceEvent::Asked:
    case TraceEvent::Answered:
    case TraceEvent::Missing:
    case TraceEvent::Repaired:
        return true;
    default:
        return step.fallback;
    }
}

ClientTraceStep stepAnswer(const TraceStep& step, const NodeNames& names)
{
    ClientTraceStep answer;
    answer.ms = fractionalMs(step.at);
    answer.event = step.event;
    if (step.node != NodeId{}) {
        answer.node = names.nameOf(step.node);
        if (hasRole(step))
            answer.role = step.fallback ? ReplicaRole::Fallback : ReplicaRole::Primary;
    }
    if (step.owner)
        answer.owner = names.nameOf(*step.owner);
    for (const Dot& dot : step.dots)
        answer.dots.append(dot.actor.toString() + u':' + QString::number(dot.counter));
    answer.detail = step.detail;
    return answer;
}

qint64 microsecondsOf(MonoTime time)
{
    return std::chrono::duration_cast<std::chrono::microseconds>(time.sinceStart).count();
}

std::optional<TraceId> traceIdFrom(QByteArrayView text)
{
    TraceId id;
    const auto parsed = std::from_chars(text.begin(), text.end(), id.value, 16);
    const bool isWhole = text.size() == idDigits && parsed.ec == std::errc() && parsed.ptr == text.end();
    return isWhole ? std::optional(id) : std::nullopt;
}

} // namespace

void writeTrace(JsonWriter& json, const RequestTrace& trace, const NodeNames& names, bool withSteps)
{
    ClientTrace answer{.id = trace.id.toString(),
                       .node = names.config().name,
                       .op = trace.kind,
                       .key = trace.key.bytes(),
                       .beganMs = trace.beganWall.msSinceEpoch,
                       .outcome = trace.outcome,
                       .ms = fractionalMs(trace.took),
                       .needed = trace.needed,
                       .error = trace.error,
                       .stepCount = static_cast<int>(trace.steps.size()),
                       .steps = {},
                       .beganUs = microsecondsOf(trace.beganMono),
                       .correlation = QString::fromLatin1(trace.correlation.text()),
                       .showsSteps = withSteps};
    if (withSteps) {
        for (const TraceStep& step : trace.steps)
            answer.steps.append(stepAnswer(step, names));
    }
    FieldWriter(json).write(answer);
}

namespace {

struct TracePorts {
    TraceService& traces;
    const NodeNames& names;
    const Clock* clock;
};

void listTraces(const TracePorts& ports, ApiRequest& request, const HttpReply& reply)
{
    const int limit = request.parameters.number(parameter::limit).value_or(defaultTraces);
    const bool follows = request.parameters.has(parameter::sinceUs);
    bool isNumber = false;
    const qint64 since = request.parameters.bytes(parameter::sinceUs).toLongLong(&isNumber);
    if (follows && (!isNumber || since < 0))
        return reply.fail(
            Error{ErrorCode::Malformed,
                  QStringLiteral(
                      "since_us must be a whole number from 0 on, such as now_us of an earlier answer.")});
    if (follows)
        ports.traces.followTraces();
    replyWithObject(reply, [&](JsonWriter& json) {
        if (ports.clock)
            json.integerField(field::nowUs, microsecondsOf(ports.clock->now()));
        json.name(field::traces);
        json.beginArray();
        for (const RequestTrace& trace : ports.traces.traces(static_cast<size_t>(limit))) {
            if (!follows || microsecondsOf(trace.beganMono) >= since)
                writeTrace(json, trace, ports.names, follows);
        }
        json.endArray();
    });
}

void showTrace(const TracePorts& ports, ApiRequest& request, const HttpReply& reply)
{
    const std::optional<TraceId> wanted = traceIdFrom(request.path.front().encoded);
    if (!wanted)
        return reply.fail(
            Error{ErrorCode::Malformed, QStringLiteral("The id of a trace has 16 hexadecimal digits. An "
                                                       "answer contains it as \"trace\" in \"quorum\".")});
    const std::optional<RequestTrace> found = ports.traces.trace(*wanted);
    if (!found)
        return reply.fail(Error{ErrorCode::Absent,
                                QStringLiteral("%1 has no trace %2. It keeps only the last %3 requests "
                                               "that it received or coordinated since its start, and under "
                                               "load only some of them, unless they ask with trace=true.")
                                    .arg(ports.names.config().name, wanted->toString())
                                    .arg(TraceLog::maxTraces)});
    JsonWriter json(2048);
    writeTrace(json, *found, ports.names, true);
    reply.send({.body = json.take()});
}

} // namespace

Routes traceRoutes(TraceService& traces, const NodeNames& names, const Clock* clock)
{
    const TracePorts ports{traces, names, clock};
    return {
        {HttpMethod::Get, route::trace.data(), Permission::Read, handledBy(showTrace, ports)},
        {HttpMethod::Get,
         route::traces.data(),
         Permission::Read,
         handledBy(listTraces, ports),
         {numberParameter(parameter::limit, 1, static_cast<int>(TraceLog::maxTraces)),
          bytesParameter(parameter::sinceUs)}},
    };
}

} // namespace ringmaster
