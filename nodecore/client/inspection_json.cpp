// SPDX-License-Identifier: GPL-3.0-or-later
// The functions of client_json.h for a node's work: statistics, traces, hints, conflicts, changes.
#include "nodecore/base/duration_histogram.h"
#include "nodecore/client/client_json.h"
#include "nodecore/protocol/answers/fields.h"
#include "nodecore/protocol/words/field.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype maxOwners = 4096;
constexpr qsizetype maxTraces = 10000;
constexpr qsizetype maxSteps = 10000;
constexpr qsizetype maxDots = 1000;
constexpr qsizetype maxErrorWords = 64;
constexpr qsizetype maxConflictsInPage = 10000;

// The array holds numbers of buckets and their counts in turn.
ClientLatencies latencyCounts(JsonReader& from)
{
    const QJsonArray counts = from.object().value(field::counts).toArray();
    ClientLatencies latencies;
    if (counts.size() > 2 * LatencyHistogram::buckets)
        from.reject(field::counts);
    for (qsizetype i = 0; i + 1 < counts.size() && !from.failed(); i += 2) {
        const int bucket = counts.at(i).toInt(-1);
        const qint64 count = counts.at(i + 1).toInteger(-1);
        if (bucket < 0 || bucket >= LatencyHistogram::buckets || count < 0)
            from.reject(field::counts);
        latencies.append({bucket, count});
    }
    return latencies;
}

void readRequests(JsonReader& from, ClientRequests& to)
{
    to.gets = from.integerOr(field::get, 0);
    to.puts = from.integerOr(field::put, 0);
    to.deletes = from.integerOr(field::deletes, 0);
    const QJsonObject failures = from.child(field::failures);
    if (failures.size() > maxErrorWords)
        from.reject(field::failures);
    for (auto each = failures.begin(); each != failures.end() && !from.failed(); ++each)
        to.failures.append({ApiWord<ErrorWord>(each.key().left(maxWordLength)), each->toInteger()});
}

LatencySnapshot latencyFrom(const QJsonObject& object)
{
    JsonReader reader(object, JsonSource::Answer);
    return {reader.numberOr(field::p50, 0), reader.numberOr(field::p99, 0)};
}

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

ClientHints readHints(JsonReader& from)
{
    ClientHints hints;
    hints.node = from.textOr(field::node, maxNameLength, {});
    hints.count = from.integerOr(field::count, 0);
    from.each(field::owed, maxOwners, [&](JsonReader& one) {
        hints.owed.append({one.requiredText(field::to, maxNameLength), one.integerOr(field::hints, 0),
                           one.integerOr(field::bytes, 0), one.flagOr(field::reachable, false)});
    });
    return hints;
}

ClientLink linkFrom(JsonReader& from)
{
    ClientLink link;
    link.to = from.requiredText(field::to, maxNameLength);
    link.reachable = from.flagOr(field::reachable, false);
    link.measurements = from.integerOr(field::measurements, 0);
    link.roundTripMs = from.numberOr(field::roundTripMs, 0);
    link.measuredMsAgo = from.integerOr(field::measuredMsAgo, 0);
    link.lastError = from.textOr(field::lastError, 8192, {});
    link.errorMsAgo = from.integerOr(field::errorMsAgo, 0);
    link.slotsLeft = from.integerOr(field::slotsLeft, 0);
    if (from.has(field::comparedMsAgo))
        link.comparedMsAgo = from.integerOr(field::comparedMsAgo, 0);
    return link;
}

// Each part has its own reader, so that an error names the place.
struct StatsReader {
    ClientStats stats;
    QString problem;

    template <class Read>
    void part(JsonReader& from, QLatin1StringView name, Read read)
    {
        JsonReader one(from.child(name), JsonSource::Answer, name);
        read(one);
        if (problem.isEmpty())
            problem = one.problem().value_or(QString());
    }
};

} // namespace

Parsed<ClientStats> statsFrom(const QJsonObject& object)
{
    JsonReader from(object, JsonSource::Answer);
    StatsReader to;
    ClientStats& stats = to.stats;
    stats.uptimeMs = from.integerOr(field::uptimeMs, 0);
    stats.memoryBytes = from.integerOr(field::memoryBytes, 0);
    to.part(from, field::requests, [&](JsonReader& one) {
        stats.requestsPerSecond = one.numberOr(field::perSecond, 0);
        readRequests(one, stats.requests);
    });
    to.part(from, field::storage, [&](JsonReader& one) {
        stats.diskBytes = one.integerOr(field::diskBytes, 0);
        stats.diskFreeBytes = one.integerOr(field::diskFreeBytes, 0);
    });
    to.part(from, field::latencyMs, [&](JsonReader& one) {
        stats.getLatency = latencyFrom(one.child(field::get));
        stats.putLatency = latencyFrom(one.child(field::put));
        to.part(one, field::get, [&](JsonReader& get) { stats.requests.getLatencies = latencyCounts(get); });
        to.part(one, field::put, [&](JsonReader& put) { stats.requests.putLatencies = latencyCounts(put); });
    });
    to.part(from, field::repair, [&](JsonReader& one) {
        stats.repair = {one.integerOr(field::rounds, 0),       one.integerOr(field::objectsGiven, 0),
                        one.integerOr(field::objectsTaken, 0), one.integerOr(field::divergentSlots, 0),
                        one.integerOr(field::readRepairs, 0),  one.integerOr(field::hintsDelivered, 0),
                        one.flagOr(field::busy, false),        one.integerOr(field::skippedKeys, 0)};
    });
    to.part(from, field::peers, [&](JsonReader& one) {
        one.each(field::links, maxOwners, [&](JsonReader& link) { stats.links.append(linkFrom(link)); });
    });
    to.part(from, field::hints, [&](JsonReader& one) { stats.hints = readHints(one); });
    stats.hints.node = from.requiredText(field::node, maxNameLength);
    to.part(from, field::reaper, [&](JsonReader& one) {
        stats.reaper = {one.flagOr(field::enabled, false), one.integerOr(field::held, 0),
                        one.integerOr(field::waiting, 0), one.integerOr(field::reaped, 0),
                        one.textOr(field::waitsFor, 4096, {})};
    });
    to.part(from, field::integrity, [&](JsonReader& one) {
        ClientIntegrity& found = stats.integrity;
        found = {one.integerOr(field::damagedRecords, 0), one.integerOr(field::repairedRecords, 0),
                 one.integerOr(field::damagedNow, 0), one.integerOr(field::damagedHints, 0),
                 one.integerOr(field::contradictions, 0)};
        to.part(one, field::scrub, [&](JsonReader& scrub) {
            found.scrubbedObjects = scrub.integerOr(field::objects, 0);
            found.scrubPasses = scrub.integerOr(field::passes, 0);
            found.scrubSlot = scrub.smallIntegerOr(field::slot, 0);
            found.isScrubbing = scrub.flagOr(field::running, false);
        });
    });
    to.part(from, field::siblings, [&](JsonReader& one) {
        stats.mostSiblings = one.integerOr(field::most, 0);
        stats.keysWithManySiblings = one.integerOr(field::keysAbove, 0);
    });
    if (!to.problem.isEmpty())
        return std::unexpected(to.problem);
    return finished(from, std::move(stats));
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
    return finished(reader, readHints(reader));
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
