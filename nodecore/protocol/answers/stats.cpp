// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/protocol/answers/stats.h"

#include "nodecore/base/duration_histogram.h"
#include "nodecore/protocol/json_reader.h"

namespace ringmaster {

ClientLatencies latencyCountsFrom(JsonReader& latency)
{
    const QJsonArray counts = latency.object().value(field::counts).toArray();
    ClientLatencies latencies;
    if (counts.size() > 2 * LatencyHistogram::buckets)
        latency.reject(field::counts);
    for (qsizetype i = 0; i + 1 < counts.size() && !latency.failed(); i += 2) {
        const int bucket = counts.at(i).toInt(-1);
        const qint64 count = counts.at(i + 1).toInteger(-1);
        if (bucket < 0 || bucket >= LatencyHistogram::buckets || count < 0)
            latency.reject(field::counts);
        latencies.append({bucket, count});
    }
    return latencies;
}

QList<std::pair<ApiWord<ErrorWord>, qint64>> failureCountsFrom(JsonReader& requests)
{
    constexpr qsizetype mostWords = 64;
    const QJsonObject failures = requests.child(field::failures);
    if (failures.size() > mostWords)
        requests.reject(field::failures);
    QList<std::pair<ApiWord<ErrorWord>, qint64>> counts;
    for (auto each = failures.begin(); each != failures.end() && !requests.failed(); ++each)
        counts.append({ApiWord<ErrorWord>(each.key().left(maxWordLength)), each->toInteger()});
    return counts;
}

} // namespace ringmaster
