// SPDX-License-Identifier: GPL-3.0-or-later
// The functions of client_json.h for a node's work: statistics, traces, hints, conflicts, changes.
#include "nodecore/client/client_json.h"
#include "nodecore/protocol/answers/fields.h"
#include "nodecore/protocol/words/field.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype maxTraces = 10000;
constexpr qsizetype maxSteps = 10000;
constexpr qsizetype maxDots = 1000;
constexpr qsizetype maxConflictsInPage = 10000;

ClientTraceStep stepFrom(JsonReader& from)
{
    ClientTraceStep step;
    step.ms = from.numberOr(field::ms, 0);
    step.event = from.requiredWord<TraceEvent>(field::event);
    step.node = from.textOr(field::node, maxNameLength, {});
    step.role = from.word<ReplicaRole>(field::role);
    step.owner = from.textOr(field::owner, maxNameLength, {});
    step.detail = from.textOr(field::detail, 4096, {});
    const QJsonArray dots = from.object().value(field::dots).toArray();
    if (dots.size() > maxDots)
        from.reject(field::dots);
    for (qsizetype i = 0; i < dots.size() && !from.failed(); ++i)
        step.dots.append(dots.at(i).toString().left(64));
    return step;
}

ClientTrace readTrace(JsonReader& from)
{
    ClientTrace trace;
    trace.id = from.requiredText(field::id, 16);
    trace.node = from.textOr(field::node, maxNameLength, {});
    trace.op = from.word<RequestTrace::Kind>(field::op);
    if (auto key = bytesField(from.object(), field::key))
        trace.key = std::move(*key);
    else
        from.reject(field::key);
    trace.beganMs = from.integerOr(field::beganMs, 0);
    trace.outcome = from.word<RequestTrace::Outcome>(field::outcome);
    trace.ms = from.numberOr(field::ms, 0);
    trace.needed = from.smallIntegerOr(field::needed, 0);
    trace.error = from.textOr(field::error, 8192, {});
    trace.stepCount = from.smallIntegerOr(field::stepCount, 0);
    from.each(field::steps, maxSteps, [&](JsonReader& one) { trace.steps.append(stepFrom(one)); });
    return trace;
}

} // namespace

Parsed<ClientStats> statsFrom(const QJsonObject& object)
{
    return answerFrom<ClientStats>(object);
}

Parsed<ClientTrace> traceFrom(const QJsonObject& object)
{
    JsonReader reader(object, JsonSource::Answer, field::trace);
    return finished(reader, readTrace(reader));
}

Parsed<QList<ClientTrace>> tracesFrom(const QJsonObject& object)
{
    JsonReader reader(object, JsonSource::Answer);
    QList<ClientTrace> traces;
    reader.require(field::traces);
    reader.each(field::traces, maxTraces, [&](JsonReader& one) { traces.append(readTrace(one)); });
    return finished(reader, std::move(traces));
}

Parsed<ClientHints> hintsFrom(const QJsonObject& object)
{
    JsonReader reader(object, JsonSource::Answer);
    reader.require(field::count);
    reader.require(field::owed);
    return readAnswer<ClientHints>(reader);
}

Parsed<ClientConflictsPage> conflictsPageFrom(const QJsonObject& object)
{
    JsonReader reader(object, JsonSource::Answer);
    ClientConflictsPage page;
    reader.require(field::conflicts);
    reader.require(field::nextCursor);
    reader.each(field::conflicts, maxConflictsInPage, [&](JsonReader& one) {
        if (auto key = bytesField(one.object(), field::key))
            page.conflicts.append({std::move(*key), one.smallIntegerOr(field::siblings, 0)});
        else
            one.reject(field::key);
    });
    page.nextCursor = reader.textOr(field::nextCursor, 64 * 1024, {});
    return finished(reader, std::move(page));
}

Parsed<qint64> scrubBegunFrom(const QJsonObject& object)
{
    JsonReader reader(object, JsonSource::Answer);
    reader.require(field::passes);
    return finished(reader, reader.integerOr(field::passes, 0));
}

Parsed<int> repairBegunFrom(const QJsonObject& object)
{
    JsonReader reader(object, JsonSource::Answer);
    reader.require(field::peers);
    return finished(reader, reader.smallIntegerOr(field::peers, 0));
}

Parsed<ClientPlan> planFrom(const QJsonObject& object)
{
    return answerFrom<ClientPlan>(object);
}

Parsed<ClientProgress> progressFrom(const QJsonObject& object)
{
    return answerFrom<ClientProgress>(object);
}

Parsed<ClientProgress> transfersFrom(const QJsonObject& object)
{
    JsonReader reader(object, JsonSource::Answer);
    FieldReader fields(reader);
    ClientProgress progress;
    fields(field::node, progress.node, {.isRequired = true});
    fields(field::transfers, progress.transfers);
    return finished(reader, std::move(progress));
}

} // namespace ringmaster
