// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/kafka_figures.h"

#include "nodecore/protocol/json_writer.h"
#include "nodecore/protocol/words/kafka_words.h"
#include "nodecore/server/telemetry/metric_writer.h"

#include <vector>

namespace ringmaster {

namespace {

struct KafkaFigure {
    QLatin1StringView field;
    quint64 value = 0;
    MetricKind kind = MetricKind::Gauge;
    QByteArrayView metric;
    QByteArrayView help;
    double unit = 1; // of `value`, in the metric's unit
};

std::vector<KafkaFigure> figuresOf(const TopicProducerStats& stats)
{
    using enum MetricKind;
    using namespace kafka_word;
    return {
        {behindChanges, stats.behindChanges, Gauge, "kafka_behind_changes",
         "Changes in the change log that the brokers have not acknowledged."},
        {behindBytes, stats.behindBytes, Gauge, "kafka_behind_bytes", "Their size in the change log."},
        {waitingMs, quint64(stats.waiting / std::chrono::milliseconds(1)), Gauge, "kafka_waiting_seconds",
         "How long the oldest unacknowledged record has waited for the brokers.", 0.001},
        {produced, stats.produced, Counter, "kafka_produced_total",
         "Records that the brokers have acknowledged."},
        {tooLarge, stats.tooLarge, Counter, "kafka_too_large_total",
         "Records that were too large, and were sent without their values."},
        {damaged, stats.damaged, Counter, "kafka_damaged_total",
         "Damaged objects and unreadable slots that a scan has left out."},
        {scans, stats.scans, Counter, "kafka_scans_total",
         "Scans of the whole store, begun because the change log lacked changes."},
        {scanSlotsLeft, quint64(stats.scanSlotsLeft), Gauge, "kafka_scan_remaining_slots",
         "Slots, out of 65 536, that the scan has yet to send."},
    };
}

std::vector<KafkaFigure> figuresOf(const TopicLoadStats& stats)
{
    using enum MetricKind;
    using namespace kafka_word;
    return {
        {recordsRead, stats.recordsRead, Counter, "kafka_load_records_total",
         "Records that this new node has read from the topic."},
        {fromTopic, stats.fromTopic, Gauge, "kafka_load_from_topic_objects",
         "Objects that it has taken from the topic."},
        {fromPeers, stats.fromPeers, Gauge, "kafka_load_from_peers_objects",
         "Objects that it has received from members meanwhile."},
    };
}

void writeFields(JsonWriter& json, const std::vector<KafkaFigure>& figures)
{
    for (const KafkaFigure& figure : figures)
        json.countField(figure.field, figure.value);
}

void writeSamples(MetricWriter& to, const std::vector<KafkaFigure>& figures)
{
    for (const KafkaFigure& figure : figures) {
        to.begin(figure.metric, figure.kind, figure.help);
        to.sample(figure.metric, {}, static_cast<double>(figure.value) * figure.unit);
    }
}

} // namespace

void writeKafkaStats(JsonWriter& json, const KafkaStats& stats)
{
    json.objectField(kafka_word::section, [&] {
        json.textField(kafka_word::topic, stats.topic);
        json.textField(kafka_word::problem, stats.producer.problem);
        writeFields(json, figuresOf(stats.producer));
        if (stats.load) {
            json.objectField(kafka_word::load, [&] {
                json.textField(field::state, kafka_word::loadStates[static_cast<size_t>(stats.load->state)]);
                json.textField(kafka_word::problem, stats.load->problem);
                writeFields(json, figuresOf(*stats.load));
            });
        }
    });
}

void writeKafkaMetrics(MetricWriter& to, const KafkaStats& stats)
{
    to.begin("kafka_up", MetricKind::Gauge, "0 if records wait and the brokers acknowledge none.");
    to.sample("kafka_up", {}, stats.producer.problem.isEmpty() ? 1 : 0);
    writeSamples(to, figuresOf(stats.producer));
    if (stats.load)
        writeSamples(to, figuresOf(*stats.load));
}

} // namespace ringmaster
