// SPDX-License-Identifier: GPL-3.0-or-later
// The functions of client_json.h for a node's work: statistics, traces, hints, conflicts.
#include "nodecore/base/duration_histogram.h"
#include "nodecore/client/answer_reader.h"
#include "nodecore/client/client_json.h"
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
ClientLatencies latencyCounts(AnswerReader& from)
{
    const QJsonArray counts = from.object().value(field::counts).toArray();
    ClientLatencies latencies;
    if (counts.size() > 2 * LatencyHistogram::buckets)
        from.fail(field::counts);
    for (qsizetype i = 0; i + 1 < counts.size() && !from.failed(); i += 2) {
        const int bucket = counts.at(i).toInt(-1);
        const qint64 count = counts.at(i + 1).toInteger(-1);
        if (bucket < 0 || bucket >= LatencyHistogram::buckets || count < 0)
            from.fail(field::counts);
        latencies.append({bucket, count});
    }
    return latencies;
}

void readRequests(AnswerReader& from, ClientRequests& to)
{
    to.gets = from.integer(field::get, 0);
    to.puts = from.integer(field::put, 0);
    to.deletes = from.integer(field::deletes, 0);
    const QJsonObject failures = from.child(field::failures);
    if (failures.size() > maxErrorWords)
        from.fail(field::failures);
    for (auto each = failures.begin(); each != failures.end() && !from.failed(); ++each)
        to.failures.append({ApiWord<ErrorWord>(each.key().left(maxWordLength)), each->toInteger()});
}

LatencySnapshot latencyFrom(const QJsonObject& object)
{
    AnswerReader reader(object, {});
    return {reader.number(field::p50, 0), reader.number(field::p99, 0)};
}

ClientTraceStep stepFrom(AnswerReader& from)
{
    ClientTraceStep step;
    step.ms = from.number(field::ms, 0);
    step.event = from.requiredWord<TraceEvent>(field::event);
    step.node = from.text(field::node, maxNameLength, {});
    step.role = from.word<ReplicaRole>(field::role);
    step.owner = from.text(field::owner, maxNameLength, {});
    step.detail = from.text(field::detail, 4096, {});
    const QJsonArray dots = from.object().value(field::dots).toArray();
    if (dots.size() > maxDots)
        from.fail(field::dots);
    for (qsizetype i = 0; i < dots.size() && !from.failed(); ++i)
        step.dots.append(dots.at(i).toString().left(64));
    return step;
}

ClientTrace readTrace(AnswerReader& from)
{
    ClientTrace trace;
    trace.id = from.requiredText(field::id, 16);
    trace.node = from.text(field::node, maxNameLength, {});
    trace.op = from.word<RequestTrace::Kind>(field::op);
    if (auto key = bytesField(from.object(), field::key))
        trace.key = std::move(*key);
    else
        from.fail(field::key);
    trace.beganMs = from.integer(field::beganMs, 0);
    trace.outcome = from.word<RequestTrace::Outcome>(field::outcome);
    trace.ms = from.number(field::ms, 0);
    trace.needed = from.smallInteger(field::needed, 0);
    trace.error = from.text(field::error, 8192, {});
    trace.stepCount = from.smallInteger(field::stepCount, 0);
    from.each(field::steps, maxSteps, [&](AnswerReader& one) { trace.steps.append(stepFrom(one)); });
    return trace;
}

ClientHints readHints(AnswerReader& from)
{
    ClientHints hints;
    hints.node = from.text(field::node, maxNameLength, {});
    hints.count = from.integer(field::count, 0);
    from.each(field::owed, maxOwners, [&](AnswerReader& one) {
        hints.owed.append({one.requiredText(field::to, maxNameLength), one.integer(field::hints, 0),
                           one.integer(field::bytes, 0), one.boolean(field::reachable, false)});
    });
    return hints;
}

ClientLink linkFrom(AnswerReader& from)
{
    ClientLink link;
    link.to = from.requiredText(field::to, maxNameLength);
    link.reachable = from.boolean(field::reachable, false);
    link.measurements = from.integer(field::measurements, 0);
    link.roundTripMs = from.number(field::roundTripMs, 0);
    link.measuredMsAgo = from.integer(field::measuredMsAgo, 0);
    link.lastError = from.text(field::lastError, 8192, {});
    link.errorMsAgo = from.integer(field::errorMsAgo, 0);
    link.slotsLeft = from.integer(field::slotsLeft, 0);
    if (from.has(field::comparedMsAgo))
        link.comparedMsAgo = from.integer(field::comparedMsAgo, 0);
    return link;
}

// Each part has its own reader, so that an error names the place.
struct StatsReader {
    ClientStats stats;
    QString problem;

    template <class Read>
    void part(AnswerReader& from, QLatin1StringView name, Read read)
    {
        AnswerReader one(from.child(name), name);
        read(one);
        if (problem.isEmpty())
            problem = one.problem();
    }
};

} // namespace

Parsed<ClientStats> statsFrom(const QJsonObject& object)
{
    AnswerReader from(object, {});
    StatsReader to;
    ClientStats& stats = to.stats;
    stats.uptimeMs = from.integer(field::uptimeMs, 0);
    stats.memoryBytes = from.integer(field::memoryBytes, 0);
    to.part(from, field::requests, [&](AnswerReader& one) {
        stats.requestsPerSecond = one.number(field::perSecond, 0);
        readRequests(one, stats.requests);
    });
    to.part(from, field::storage, [&](AnswerReader& one) {
        stats.diskBytes = one.integer(field::diskBytes, 0);
        stats.diskFreeBytes = one.integer(field::diskFreeBytes, 0);
    });
    to.part(from, field::latencyMs, [&](AnswerReader& one) {
        stats.getLatency = latencyFrom(one.child(field::get));
        stats.putLatency = latencyFrom(one.child(field::put));
        to.part(one, field::get,
                [&](AnswerReader& get) { stats.requests.getLatencies = latencyCounts(get); });
        to.part(one, field::put,
                [&](AnswerReader& put) { stats.requests.putLatencies = latencyCounts(put); });
    });
    to.part(from, field::repair, [&](AnswerReader& one) {
        stats.repair = {one.integer(field::rounds, 0),       one.integer(field::objectsGiven, 0),
                        one.integer(field::objectsTaken, 0), one.integer(field::divergentSlots, 0),
                        one.integer(field::readRepairs, 0),  one.integer(field::hintsDelivered, 0),
                        one.boolean(field::busy, false),     one.integer(field::skippedKeys, 0)};
    });
    to.part(from, field::peers, [&](AnswerReader& one) {
        one.each(field::links, maxOwners, [&](AnswerReader& link) { stats.links.append(linkFrom(link)); });
    });
    to.part(from, field::hints, [&](AnswerReader& one) { stats.hints = readHints(one); });
    stats.hints.node = from.requiredText(field::node, maxNameLength);
    to.part(from, field::reaper, [&](AnswerReader& one) {
        stats.reaper = {one.boolean(field::enabled, false), one.integer(field::held, 0),
                        one.integer(field::waiting, 0), one.integer(field::reaped, 0),
                        one.text(field::waitsFor, 4096, {})};
    });
    to.part(from, field::integrity, [&](AnswerReader& one) {
        ClientIntegrity& found = stats.integrity;
        found = {one.integer(field::damagedRecords, 0), one.integer(field::repairedRecords, 0),
                 one.integer(field::damagedNow, 0), one.integer(field::damagedHints, 0),
                 one.integer(field::contradictions, 0)};
        to.part(one, field::scrub, [&](AnswerReader& scrub) {
            found.scrubbedObjects = scrub.integer(field::objects, 0);
            found.scrubPasses = scrub.integer(field::passes, 0);
            found.scrubSlot = scrub.smallInteger(field::slot, 0);
            found.isScrubbing = scrub.boolean(field::running, false);
        });
    });
    to.part(from, field::siblings, [&](AnswerReader& one) {
        stats.mostSiblings = one.integer(field::most, 0);
        stats.keysWithManySiblings = one.integer(field::keysAbove, 0);
    });
    if (!to.problem.isEmpty())
        return tl::make_unexpected(to.problem);
    return finished(from, std::move(stats));
}

Parsed<ClientTrace> traceFrom(const QJsonObject& object)
{
    AnswerReader reader(object, field::trace);
    return finished(reader, readTrace(reader));
}

Parsed<QList<ClientTrace>> tracesFrom(const QJsonObject& object)
{
    AnswerReader reader(object, {});
    QList<ClientTrace> traces;
    reader.require(field::traces);
    reader.each(field::traces, maxTraces, [&](AnswerReader& one) { traces.append(readTrace(one)); });
    return finished(reader, std::move(traces));
}

Parsed<ClientHints> hintsFrom(const QJsonObject& object)
{
    AnswerReader reader(object, {});
    reader.require(field::count);
    reader.require(field::owed);
    return finished(reader, readHints(reader));
}

Parsed<ClientConflictsPage> conflictsPageFrom(const QJsonObject& object)
{
    AnswerReader reader(object, {});
    ClientConflictsPage page;
    reader.require(field::conflicts);
    reader.require(field::nextCursor);
    reader.each(field::conflicts, maxConflictsInPage, [&](AnswerReader& one) {
        if (auto key = bytesField(one.object(), field::key))
            page.conflicts.append({std::move(*key), one.smallInteger(field::siblings, 0)});
        else
            one.fail(field::key);
    });
    page.nextCursor = reader.text(field::nextCursor, 64 * 1024, {});
    return finished(reader, std::move(page));
}

Parsed<qint64> scrubBegunFrom(const QJsonObject& object)
{
    AnswerReader reader(object, {});
    reader.require(field::passes);
    return finished(reader, reader.integer(field::passes, 0));
}

Parsed<int> repairBegunFrom(const QJsonObject& object)
{
    AnswerReader reader(object, {});
    reader.require(field::peers);
    return finished(reader, reader.smallInteger(field::peers, 0));
}

} // namespace ringmaster
