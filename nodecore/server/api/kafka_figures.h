// SPDX-License-Identifier: GPL-3.0-or-later
// The statistics of the commit log in Kafka, in /api/v1/stats and as metrics. A node without that log has
// neither.
#pragma once

#include "nodecore/server/kafka/kafka_stats.h"

namespace ringmaster {

class JsonWriter;
class MetricWriter;

// Writes the field "kafka" of the open object.
void writeKafkaStats(JsonWriter& json, const KafkaStats& stats);
void writeKafkaMetrics(MetricWriter& to, const KafkaStats& stats);

} // namespace ringmaster
