// SPDX-License-Identifier: GPL-3.0-or-later
// The functions of node_json.h for statistics.
#include "nodecore/base/build.h"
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
    json.name(operation);
    json.beginObject();
    json.name(field::p50);
    json.milliseconds(latency.p50);
    json.name(field::p99);
    json.milliseconds(latency.p99);
    writeCounts(json, all);
    json.endObject();
}

void writeRepair(JsonWriter& json, const Figures& figures)
{
    const RepairView& repair = figures.node.repair;
    json.name(field::repair);
    json.beginObject();
    writeFigures(json, "repair", figures);
    json.booleanField(field::busy, repair.busy);
    json.name("skipped");
    json.beginArray();
    for (const Key& key : repair.skipped) {
        json.beginObject();
        json.bytesField(field::key, key.bytes());
        json.endObject();
    }
    json.endArray();
    json.endObject();
}

void writeReaper(JsonWriter& json, const Figures& figures)
{
    json.name(field::reaper);
    json.beginObject();
    json.booleanField(field::enabled, figures.node.reaper.enabled);
    writeFigures(json, "reaper", figures);
    json.textField(field::waitsFor, figures.node.reaper.waitsFor);
    json.endObject();
}

void writeExpiry(JsonWriter& json, const Figures& figures)
{
    json.name(field::expiry);
    json.beginObject();
    writeFigures(json, "expiry", figures);
    json.textField(field::waitsFor, figures.node.expiry.waitsFor);
    json.endObject();
}

void writeScrub(JsonWriter& json, const Figures& figures)
{
    const Scrubber::Progress& scrub = figures.node.integrity.scrub;
    json.name(field::scrub);
    json.beginObject();
    json.booleanField(field::running, scrub.isRunning);
    json.booleanField("urgent", scrub.isUrgent);
    writeFigures(json, "integrity.scrub", figures);
    if (scrub.lastEnded)
        json.integerField("last_ended_ms", scrub.lastEnded->msSinceEpoch);
    json.endObject();
}

void writeIntegrity(JsonWriter& json, const Figures& figures)
{
    json.name(field::integrity);
    json.beginObject();
    writeFigures(json, "integrity", figures);
    json.name(field::keys);
    json.beginArray();
    for (const Key& key : figures.node.integrity.damagedKeys) {
        json.beginObject();
        writeKey(json, key);
        json.endObject();
    }
    json.endArray();
    writeScrub(json, figures);
    json.endObject();
}

void writeLinks(JsonWriter& json, const StatsView& stats, const NodeNames& names)
{
    json.name(field::links);
    json.beginArray();
    for (const LinkView& link : stats.links) {
        json.beginObject();
        json.textField(field::to, names.nameOf(link.peer));
        json.booleanField(field::reachable, link.reachable);
        json.countField(field::measurements, link.measurements);
        if (link.measurements > 0) {
            json.name(field::roundTripMs);
            json.milliseconds(link.roundTrip);
            json.integerField(field::measuredMsAgo, ageInMs(link.roundTripAge));
        }
        if (!link.problem.isEmpty()) {
            json.textField(field::lastError, link.problem);
            json.integerField(field::errorMsAgo, ageInMs(link.problemAge));
        }
        if (link.comparison) {
            json.countField(field::slotsLeft, link.comparison->slotsLeft);
            json.integerField(field::comparedMsAgo, ageInMs(link.comparison->age));
        }
        json.endObject();
    }
    json.endArray();
}

void writeDiscovery(JsonWriter& json, const DiscoveryStats& discovery)
{
    json.name(DiscoveryStats::objectName);
    json.beginObject();
    json.textField(DiscoveryStats::registryField, discovery.registry);
    json.booleanField(DiscoveryStats::upField, discovery.isUp);
    json.textField(DiscoveryStats::problemField, discovery.problem);
    json.countField(DiscoveryStats::failuresField, discovery.failures);
    json.integerField(DiscoveryStats::listedField, discovery.listed);
    json.integerField(DiscoveryStats::ignoredField, discovery.ignored);
    json.textField(DiscoveryStats::complaintField, discovery.complaint);
    json.textField(DiscoveryStats::waitsField, discovery.waitsFor);
    json.endObject();
}

void writeSection(JsonWriter& json, QByteArrayView name, const Figures& figures)
{
    json.name(name);
    json.beginObject();
    writeFigures(json, name, figures);
    json.endObject();
}

void writeRedisNotices(JsonWriter& json, const RedisStats& stats, const ClusterSettings& settings)
{
    json.name(redis_word::section);
    json.beginObject();
    json.integerField(redis_word::ordinaryLocks, 0); // such locks need no warning
    json.integerField(redis_word::crossSlot, stats.hasCrossSlot ? 1 : 0);
    json.integerField(redis_word::selectRefused,
                      stats.hasRefusedSelect && !settings.redisDatabases.isOn() ? 1 : 0);
    json.endObject();
}

} // namespace

void writeHintsOwed(JsonWriter& json, const StatsView& stats, const NodeNames& names)
{
    json.countField(field::count, stats.hints);
    json.name(field::owed);
    json.beginArray();
    for (const HintsView& hints : stats.hintsOwed) {
        json.beginObject();
        json.textField(field::to, names.nameOf(hints.owner));
        json.countField(field::hints, hints.hints);
        json.countField(field::bytes, hints.bytes);
        json.booleanField(field::reachable, hints.reachable);
        json.endObject();
    }
    json.endArray();
}

void writeStatsInto(JsonWriter& json, const NodeHealth& node, const OutsideStats& outside)
{
    const StatsView stats = node.stats();
    const Figures figures{stats, outside};
    json.textField(field::node, node.config().name);
    json.textField(field::build, buildName());
    writeFigures(json, "", figures);
    json.name(field::requests);
    json.beginObject();
    writeFigures(json, "requests", figures);
    json.name(field::perSecond);
    json.real(stats.requestsPerSecond);
    json.name(field::failures);
    json.beginObject();
    for (const auto& [error, count] : failuresByWord(stats))
        json.countField(error, count);
    json.endObject();
    json.endObject();
    json.name(field::latencyMs);
    json.beginObject();
    for (const LatencyMetric& metric : latencyMetrics())
        writeLatency(json, metric.operation, stats.*metric.recent, stats.*metric.sinceStart);
    json.endObject();
    json.name(NodeSecurity::objectName);
    json.beginObject();
    json.booleanField(NodeSecurity::tlsField, figures.outside.security.tls);
    json.booleanField(NodeSecurity::insecureField, figures.outside.security.insecure);
    json.integerField(NodeSecurity::expiresField, figures.outside.security.certificateExpires);
    json.endObject();
    json.name(field::storage);
    json.beginObject();
    json.textField(field::state, wordOf(stats.storage.state));
    json.textField(field::reason, stats.storage.reason);
    json.textField("damage", stats.storage.damage);
    writeFigures(json, "storage", figures);
    json.endObject();
    json.name(field::peers);
    json.beginObject();
    writeFigures(json, "peers", figures);
    json.name("dropped_replies");
    json.beginObject();
    writeFigures(json, "peers.dropped_replies", figures);
    json.endObject();
    writeLinks(json, stats, node);
    json.endObject();
    if (outside.discovery)
        writeDiscovery(json, *outside.discovery);
    writeSection(json, "clients", figures);
    writeRepair(json, figures);
    json.name(field::hints);
    json.beginObject();
    writeHintsOwed(json, stats, node);
    json.endObject();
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
