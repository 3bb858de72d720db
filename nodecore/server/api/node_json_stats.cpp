// SPDX-License-Identifier: GPL-3.0-or-later
// The functions of node_json.h for statistics.
#include "nodecore/base/build.h"
#include "nodecore/protocol/answers/fields.h"
#include "nodecore/protocol/words/field.h"
#include "nodecore/protocol/words/member_words.h"
#include "nodecore/protocol/words/redis_words.h"
#include "nodecore/server/api/kafka_figures.h"
#include "nodecore/server/api/metrics.h"
#include "nodecore/server/api/node_json.h"

namespace ringmaster {

namespace {

qint64 ageInMs(Duration duration)
{
    return std::chrono::duration_cast<std::chrono::milliseconds>(duration).count();
}

// Writes only buckets with requests, each as its number and its count.
void writeCounts(JsonWriter& json, const LatencyHistogram& latencies)
{
    json.name(field::counts);
    json.beginArray();
    for (int bucket = 0; bucket < LatencyHistogram::buckets; ++bucket) {
        if (latencies.count(bucket) == 0)
            continue;
        json.integer(bucket);
        json.integer(static_cast<qint64>(latencies.count(bucket)));
    }
    json.endArray();
}

void writeLatency(JsonWriter& json, QByteArrayView operation, const LatencyView& latency,
                  const LatencyHistogram& all)
{
    json.objectField(operation, [&] {
        json.name(field::p50);
        json.milliseconds(latency.p50);
        json.name(field::p99);
        json.milliseconds(latency.p99);
        writeCounts(json, all);
    });
}

void writeRepair(JsonWriter& json, const Figures& figures)
{
    const RepairView& repair = figures.node.repair;
    json.objectField(field::repair, [&] {
        writeFigures(json, "repair", figures);
        json.booleanField(field::busy, repair.busy);
        json.objectsField("skipped", repair.skipped,
                          [&](const Key& key) { json.bytesField(field::key, key.bytes()); });
    });
}

void writeReaper(JsonWriter& json, const Figures& figures)
{
    json.objectField(field::reaper, [&] {
        json.booleanField(field::enabled, figures.node.reaper.enabled);
        writeFigures(json, "reaper", figures);
        json.textField(field::waitsFor, figures.node.reaper.waitsFor);
    });
}

void writeExpiry(JsonWriter& json, const Figures& figures)
{
    json.objectField(field::expiry, [&] {
        writeFigures(json, "expiry", figures);
        json.textField(field::waitsFor, figures.node.expiry.waitsFor);
    });
}

void writeScrub(JsonWriter& json, const Figures& figures)
{
    const Scrubber::Progress& scrub = figures.node.integrity.scrub;
    json.objectField(field::scrub, [&] {
        json.booleanField(field::running, scrub.isRunning);
        json.booleanField("urgent", scrub.isUrgent);
        writeFigures(json, "integrity.scrub", figures);
        if (scrub.lastEnded)
            json.integerField("last_ended_ms", scrub.lastEnded->msSinceEpoch);
    });
}

void writeIntegrity(JsonWriter& json, const Figures& figures)
{
    json.objectField(field::integrity, [&] {
        writeFigures(json, "integrity", figures);
        json.objectsField(field::keys, figures.node.integrity.damagedKeys,
                          [&](const Key& key) { writeKey(json, key); });
        writeScrub(json, figures);
    });
}

QList<ClientLink> linksAnswer(const StatsView& stats, const NodeNames& names)
{
    QList<ClientLink> links;
    for (const LinkView& link : stats.links) {
        const ComparisonView comparison = link.comparison.value_or(ComparisonView());
        links.append(
            {.to = names.nameOf(link.peer),
             .reachable = link.reachable,
             .measurements = static_cast<qint64>(link.measurements),
             .roundTripMs = fractionalMs(link.roundTrip),
             .measuredMsAgo = ageInMs(link.roundTripAge),
             .lastError = link.problem,
             .errorMsAgo = ageInMs(link.problemAge),
             .slotsLeft = static_cast<qint64>(comparison.slotsLeft),
             .comparedMsAgo = link.comparison ? std::optional(ageInMs(comparison.age)) : std::nullopt});
    }
    return links;
}

void writeDiscovery(JsonWriter& json, const DiscoveryStats& discovery)
{
    json.objectField(DiscoveryStats::objectName, [&] {
        json.textField(DiscoveryStats::registryField, discovery.registry);
        json.booleanField(DiscoveryStats::upField, discovery.isUp);
        json.textField(DiscoveryStats::problemField, discovery.problem);
        json.countField(DiscoveryStats::failuresField, discovery.failures);
        json.integerField(DiscoveryStats::listedField, discovery.listed);
        json.integerField(DiscoveryStats::ignoredField, discovery.ignored);
        json.textField(DiscoveryStats::complaintField, discovery.complaint);
        json.textField(DiscoveryStats::waitsField, discovery.waitsFor);
    });
}

void writeSection(JsonWriter& json, QByteArrayView name, const Figures& figures)
{
    json.objectField(name, [&] { writeFigures(json, name, figures); });
}

void writeRedisNotices(JsonWriter& json, const RedisStats& stats, const ClusterSettings& settings)
{
    json.objectField(redis_word::section, [&] {
        json.integerField(redis_word::ordinaryLocks, 0); // such locks need no warning
        json.integerField(redis_word::crossSlot, stats.hasCrossSlot ? 1 : 0);
        json.integerField(redis_word::selectRefused,
                          stats.hasRefusedSelect && !settings.redisDatabases.isOn() ? 1 : 0);
    });
}

} // namespace

ClientHints hintsAnswer(const StatsView& stats, const NodeNames& names)
{
    ClientHints answer;
    answer.count = static_cast<qint64>(stats.hints);
    for (const HintsView& hints : stats.hintsOwed)
        answer.owed.append({.to = names.nameOf(hints.owner),
                            .hints = static_cast<qint64>(hints.hints),
                            .bytes = static_cast<qint64>(hints.bytes),
                            .reachable = hints.reachable});
    return answer;
}

void writeStatsInto(JsonWriter& json, const NodeHealth& node, const OutsideStats& outside)
{
    const StatsView stats = node.stats();
    const Figures figures{stats, outside};
    FieldWriter fields(json);
    json.textField(field::node, node.config().name);
    json.textField(field::build, buildName());
    writeFigures(json, "", figures);
    json.objectField(field::requests, [&] {
        writeFigures(json, "requests", figures);
        json.name(field::perSecond);
        json.real(stats.requestsPerSecond);
        json.objectField(field::failures, [&] {
            for (const auto& [error, count] : failuresByWord(stats))
                json.countField(error, count);
        });
    });
    json.objectField(field::latencyMs, [&] {
        for (const LatencyMetric& metric : latencyMetrics())
            writeLatency(json, metric.operation, stats.*metric.recent, stats.*metric.sinceStart);
    });
    fields(NodeSecurity::objectName, outside.security);
    json.objectField(field::storage, [&] {
        json.textField(field::state, wordOf(stats.storage.state));
        json.textField(field::reason, stats.storage.reason);
        json.textField("damage", stats.storage.damage);
        writeFigures(json, "storage", figures);
    });
    json.objectField(field::peers, [&] {
        writeFigures(json, "peers", figures);
        json.objectField("dropped_replies", [&] { writeFigures(json, "peers.dropped_replies", figures); });
        fields(field::links, linksAnswer(stats, node));
    });
    if (outside.discovery)
        writeDiscovery(json, *outside.discovery);
    writeSection(json, "clients", figures);
    writeRepair(json, figures);
    fields(field::hints, hintsAnswer(stats, node));
    if (outside.kafka)
        writeKafkaStats(json, *outside.kafka);
    if (outside.redis)
        writeRedisNotices(json, *outside.redis, node.settings());
    writeReaper(json, figures);
    writeSection(json, "change_log", figures);
    writeExpiry(json, figures);
    writeSection(json, "siblings", figures);
    writeIntegrity(json, figures);
}

} // namespace ringmaster
