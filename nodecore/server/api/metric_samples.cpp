// SPDX-License-Identifier: GPL-3.0-or-later
// writeMetrics() of metrics.h: the table of metrics.cpp, and the metrics that /api/v1/stats has in another
// shape, or that /api/v1/ring and /api/v1/members show.
#include "nodecore/base/build.h"
#include "nodecore/engine/node/services.h"
#include "nodecore/protocol/health/node_report.h"
#include "nodecore/protocol/words/error_word.h"
#include "nodecore/server/api/event_meter.h"
#include "nodecore/server/api/kafka_figures.h"
#include "nodecore/server/api/metrics.h"

#include <functional>

namespace ringmaster {

namespace {

double inSeconds(Duration duration)
{
    return std::chrono::duration<double>(duration).count();
}

// Names of nodes need no escaping (isValidNodeName()).
QByteArray metricLabel(const char* name, const QByteArray& value)
{
    return name + ("=\"" + value + '"');
}

template <class Number>
void writeGauge(MetricWriter& to, QByteArrayView name, QByteArrayView help, Number value)
{
    to.begin(name, MetricKind::Gauge, help);
    to.sample(name, {}, static_cast<double>(value));
}

void writeMetricTable(MetricWriter& to, const Figures& figures)
{
    QByteArrayView last;
    for (const Metric& metric : metrics()) {
        if (metric.name != last)
            to.begin(metric.name, metric.kind, metric.help);
        last = metric.name;
        to.sample(metric.name, metric.label.toByteArray(),
                  static_cast<double>(metric.value(figures)) * metric.unit);
    }
}

void writeLatencies(MetricWriter& to, const StatsView& stats)
{
    constexpr QByteArrayView name = "request_latency_seconds";
    to.begin(name, MetricKind::Gauge, "Latency of recent requests that succeeded.");
    for (const LatencyMetric& metric : latencyMetrics()) {
        const QByteArray label = metricLabel("operation", metric.operation.toByteArray()) + ',';
        to.sample(name, label + metricLabel("percentile", "50"), inSeconds((stats.*metric.recent).p50));
        to.sample(name, label + metricLabel("percentile", "99"), inSeconds((stats.*metric.recent).p99));
    }
}

void writeHistogram(MetricWriter& to, const QByteArray& name, const QByteArray& labels,
                    const LatencyHistogram& latencies)
{
    using namespace std::chrono_literals;
    for (Duration limit = 64us; limit < 10s; limit *= 2) {
        to.sample(name + "_bucket",
                  labels + ',' + metricLabel("le", QByteArray::number(inSeconds(limit), 'f', 6)),
                  static_cast<double>(latencies.countBelow(limit)));
    }
    const auto all = static_cast<double>(latencies.countBelow(Duration::max()));
    to.sample(name + "_bucket", labels + ',' + metricLabel("le", "+Inf"), all);
    to.sample(name + "_sum", labels, inSeconds(latencies.sum()));
    to.sample(name + "_count", labels, all);
}

void writeEventMetrics(MetricWriter& to, const EventMeter& events)
{
    const QByteArray name = "request_duration_seconds";
    to.begin(name, MetricKind::Histogram, "Latency of client requests.");
    for (const auto& [kind, latencies] : events.requests) {
        const QByteArray label = metricLabel("operation", nameOfKind(kind)) + ',';
        writeHistogram(to, name, label + metricLabel("outcome", "ok"), latencies.succeeded);
        writeHistogram(to, name, label + metricLabel("outcome", "failed"), latencies.failed);
    }
    to.begin("ring_changes_total", MetricKind::Counter,
             "Times that this node saw the ring change, or saw a change begin.");
    to.sample("ring_changes_total", {}, static_cast<double>(events.ringChanges));
}

void writeFailures(MetricWriter& to, const StatsView& stats)
{
    using enum ErrorWord;
    auto failures = failuresByWord(stats);
    // The errors that are the cluster's fault start at 0: rate() cannot see the first sample of a series.
    for (const ErrorWord word : {QuorumNotMet, DeadlinePassed, Unavailable, ReadOnly, Damaged, Internal})
        failures.try_emplace(wordOf(word), 0);
    to.begin("request_failures_total", MetricKind::Counter, "Client requests that failed, by the reason.");
    for (const auto& [error, count] : failures)
        to.sample("request_failures_total", metricLabel("error", QByteArray(error.data(), error.size())),
                  static_cast<double>(count));
}

void writePeers(MetricWriter& to, const StatsView& stats, const NodeHealth& node)
{
    const auto label = [&node](NodeId peer) { return metricLabel("peer", node.nameOf(peer).toUtf8()); };
    to.begin("peer_reachable", MetricKind::Gauge, "1 if requests can be sent to the member.");
    for (const LinkView& link : stats.links)
        to.sample("peer_reachable", label(link.peer), link.reachable ? 1 : 0);
    to.begin("peer_round_trip_seconds", MetricKind::Gauge, "Last round-trip time to the member.");
    for (const LinkView& link : stats.links) {
        if (link.measurements > 0)
            to.sample("peer_round_trip_seconds", label(link.peer), inSeconds(link.roundTrip));
    }
    to.begin("hints_owed", MetricKind::Gauge, "Hints that this node keeps for the member.");
    for (const HintsView& hints : stats.hintsOwed)
        to.sample("hints_owed", label(hints.owner), static_cast<double>(hints.hints));
}

void writeRingMetrics(MetricWriter& to, const NodeHealth& node)
{
    const Availability availability = node.availability();
    writeGauge(to, "members", "Members of the cluster.", availability.membersTotal);
    writeGauge(to, "members_up", "Members that this node reaches, including itself.", availability.membersUp);
    writeGauge(to, "members_critical", "Members whose loss would make further keys unreadable or unwritable.",
               availability.critical.size());
    writeGauge(to, "slots_unreadable", "Slots, out of 65 536, whose keys cannot be read through this node.",
               availability.unreadableSlots);
    writeGauge(to, "slots_unwritable",
               "Slots, out of 65 536, whose keys cannot be written through this node.",
               availability.unwritableSlots);
    const FailingSlots failing = FailingSlots::of(availability);
    writeGauge(to, "slots_strict_unavailable", "Slots, out of 65 536, whose strict keys lack a majority.",
               failing.strictKeys);
    writeGauge(to, "slots_unlistable", "Slots, out of 65 536, for which ranges and listings fail.",
               failing.ranges);
    writeGauge(to, "slots_held", "Slots, out of 65 536, that this node is a replica of.",
               node.ring().replicaSlots(node.id()));
    writeGauge(to, "ring_changing", "1 while a member joins, leaves or moves, or N, R or W change.",
               node.rings().isChanging());
    // A sample is a double, which cannot hold all 64 bits.
    writeGauge(to, "ring_digest", "32 bits of the ring's digest: equal on all nodes that agree on the ring.",
               static_cast<quint32>(node.ring().digestNumber()));
    quint64 keysLeft = 0;
    for (const TransferView& transfer : node.transfers())
        keysLeft += transfer.keysLeft;
    writeGauge(to, "transfer_remaining_keys", "Estimated keys that running transfers have yet to copy.",
               keysLeft);
}

void writeDiscoveryMetrics(MetricWriter& to, const DiscoveryStats& discovery)
{
    writeGauge(to, "discovery_up", "0 if the last exchange with the registry failed.", discovery.isUp);
    writeGauge(to, "discovery_listed", "Entries in the registry's last valid answer.", discovery.listed);
    writeGauge(to, "discovery_ignored", "Entries that are unreadable or belong to another cluster.",
               discovery.ignored);
    to.begin("discovery_failures_total", MetricKind::Counter, "Exchanges with the registry that failed.");
    to.sample("discovery_failures_total", {}, static_cast<double>(discovery.failures));
}

void writeRoutes(MetricWriter& to, const std::vector<RouteFigures>& routes)
{
    const auto write = [&](QByteArrayView name, QByteArrayView help, double (*value)(const RouteMeter&)) {
        to.begin(name, MetricKind::Counter, help);
        for (const RouteFigures& each : routes) {
            if (each.answered.answers > 0)
                to.sample(name,
                          metricLabel("method", each.method.toByteArray()) + ',' +
                              metricLabel("path", each.path),
                          value(each.answered));
        }
    };
    write("http_answers_total", "Answers of each path.",
          [](const RouteMeter& meter) { return static_cast<double>(meter.answers); });
    write("http_failures_total", "Answers with a status of 500 and above.",
          [](const RouteMeter& meter) { return static_cast<double>(meter.failures); });
    write("http_answer_seconds_total", "Total time of the answers.",
          [](const RouteMeter& meter) { return inSeconds(meter.took); });
}

void writeOutboxes(MetricWriter& to, const std::vector<NamedOutboxStats>& outboxes)
{
    using enum MetricKind;
    const auto write = [&](QByteArrayView name, MetricKind kind, QByteArrayView help, auto value) {
        to.begin(name, kind, help);
        for (const NamedOutboxStats& each : outboxes)
            to.sample(name, metricLabel("outbox", each.name),
                      static_cast<double>(std::invoke(value, each.stats)));
    };
    write("outbox_up", Gauge, "0 if the last attempt to deliver to Graphite or syslog failed.",
          [](const OutboxStats& stats) { return stats.problem.isEmpty(); });
    write("outbox_queued", Gauge, "Lines that are not delivered yet.", &OutboxStats::queued);
    write("outbox_queued_bytes", Gauge, "Size of these lines.", &OutboxStats::queuedBytes);
    write("outbox_sent_total", Counter, "Lines that were delivered.", &OutboxStats::sent);
    write("outbox_dropped_total", Counter, "Lines dropped because the queue was full.",
          &OutboxStats::dropped);
    write("outbox_failures_total", Counter, "Attempts to deliver that failed.", &OutboxStats::failures);
}

} // namespace

void writeMetrics(MetricWriter& to, const NodeHealth& node, const OutsideStats& outside)
{
    static const EventMeter noEvents;
    const StatsView stats = node.stats();
    to.begin("build_info", MetricKind::Gauge, "Always 1; the label names the program's version.");
    to.sample("build_info", metricLabel("version", releaseVersion().toUtf8()), 1);
    writeGauge(to, "serving", "1 if the node serves clients.", node.isServing());
    writeGauge(to, "storage_writable", "0 if the disk is full or has failed.",
               stats.storage.state == StoreHealth::State::Ok);
    writeGauge(to, "storage_damaged", "1 if parts of the store cannot be read, until it is rebuilt.",
               !stats.storage.damage.isEmpty());
    writeGauge(to, "being_filled", "1 while the node's store is not known to be complete.",
               stats.refill.condition != StoreCondition::Complete);
    writeGauge(to, "lost_slots",
               "Slots in which acknowledged writes may be lost, until an operator accepts that.",
               stats.refill.lostSlots);
    if (outside.security.tls)
        writeGauge(to, "certificate_expiry_timestamp_seconds",
                   "When the node's certificate, or that of its authority, expires.",
                   outside.security.certificateExpires);
    writeMetricTable(to, {stats, outside});
    writeFailures(to, stats);
    writeLatencies(to, stats);
    writeEventMetrics(to, outside.events ? *outside.events : noEvents);
    writeRingMetrics(to, node);
    writePeers(to, stats, node);
    if (outside.discovery)
        writeDiscoveryMetrics(to, *outside.discovery);
    if (outside.kafka)
        writeKafkaMetrics(to, *outside.kafka);
    writeRoutes(to, outside.routes);
    writeOutboxes(to, outside.outboxes);
    if (outside.writeFindings)
        outside.writeFindings(to);
}

QByteArray metricsText(const NodeHealth& node, const OutsideStats& outside)
{
    PrometheusWriter writer;
    writeMetrics(writer, node, outside);
    return writer.text();
}

} // namespace ringmaster
