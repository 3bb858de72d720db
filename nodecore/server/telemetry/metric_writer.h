// SPDX-License-Identifier: GPL-3.0-or-later
// Renders the metrics of a node. api/metrics.h calls a writer for every metric, so all renderings have the
// same numbers. Pure.
#pragma once

#include <QByteArrayList>

namespace ringmaster {

enum class MetricKind : quint8 {
    Counter,   // only increases while the node runs
    Gauge,     // may increase and decrease
    Histogram, // has samples whose names end in _bucket, _sum and _count
};

// Names are those of Prometheus, in base units, without "ringmaster_".
class MetricWriter {
public:
    // Starts a metric. Its samples follow; there may be none.
    virtual void begin(QByteArrayView name, MetricKind kind, QByteArrayView help) = 0;
    // labels: empty, or like operation="get",outcome="ok". Their values contain no quote and no backslash.
    virtual void sample(QByteArrayView name, const QByteArray& labels, double value) = 0;

protected:
    ~MetricWriter() = default;
};

// The text format of Prometheus, version 0.0.4
// (https://prometheus.io/docs/instrumenting/exposition_formats/).
class PrometheusWriter final : public MetricWriter {
public:
    void begin(QByteArrayView name, MetricKind kind, QByteArrayView help) override;
    void sample(QByteArrayView name, const QByteArray& labels, double value) override;
    const QByteArray& text() const { return m_text; }

private:
    QByteArray m_text;
};

// The plaintext protocol of Graphite (https://graphite.readthedocs.io/en/latest/feeding-carbon.html). The
// values of labels become parts of the path: "PREFIX.requests_total.get 12 1767268800\n". The buckets of
// histograms are left out, because Graphite cannot compute percentiles from them.
class GraphiteWriter final : public MetricWriter {
public:
    GraphiteWriter(QByteArray prefix, qint64 secondsSinceEpoch)
        : m_prefix(std::move(prefix))
        , m_time(QByteArray::number(secondsSinceEpoch))
    {}

    // Makes one part of a path from any text: "/api/v1/kv/{key}" becomes "api_v1_kv_key".
    static QByteArray pathPartOf(QByteArrayView text);

    void begin(QByteArrayView, MetricKind, QByteArrayView) override {}
    void sample(QByteArrayView name, const QByteArray& labels, double value) override;
    const QByteArrayList& lines() const { return m_lines; }

private:
    QByteArray m_prefix;
    QByteArray m_time;
    QByteArrayList m_lines;
};

} // namespace ringmaster
