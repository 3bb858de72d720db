// SPDX-License-Identifier: GPL-3.0-or-later
// The metrics of a node. metrics.cpp declares each of them once, with name, unit and description;
// /api/v1/stats, /metrics and Graphite use this table. metric_samples.cpp adds those with variable labels.
#pragma once

#include "nodecore/engine/node/node_view.h"
#include "nodecore/server/api/outside_stats.h"
#include "nodecore/server/telemetry/metric_writer.h"

#include <map>
#include <span>

namespace ringmaster {

class JsonWriter;
class NodeHealth;

struct Figures {
    const StatsView& node;
    const OutsideStats& outside;
};

struct Metric {
    using Kind = MetricKind;
    QByteArrayView section; // object in /api/v1/stats, or nested objects like "peers.links"; empty: none
    QByteArrayView field;   // name in that object
    Kind kind = Kind::Counter;
    QByteArrayView name;  // name for Prometheus in base units, without "ringmaster_"
    QByteArrayView label; // distinguishes metrics of the same name: operation="get"
    QByteArrayView help;  // description for people
    qint64 (*value)(const Figures& figures);
    double unit = 1; // unit of `value`, in the unit of `name`
};

// Metrics with the same name are next to each other.
std::span<const Metric> metrics();

// The latencies of one kind of request.
struct LatencyMetric {
    QByteArrayView operation; // field in "latency_ms" of /api/v1/stats, and label for Prometheus
    LatencyView StatsView::*recent;
    LatencyHistogram StatsView::*sinceStart;
};
std::span<const LatencyMetric> latencyMetrics();

// Returns how many requests failed, by the API's word for the reason.
std::map<QLatin1StringView, quint64> failuresByWord(const StatsView& stats);

// Writes the metrics of one section as fields of the open object.
void writeFigures(JsonWriter& json, QByteArrayView section, const Figures& figures);

// Writes all metrics, including those per peer.
void writeMetrics(MetricWriter& to, const NodeHealth& node, const OutsideStats& outside);
// Returns the same as text for Prometheus.
QByteArray metricsText(const NodeHealth& node, const OutsideStats& outside);

} // namespace ringmaster
