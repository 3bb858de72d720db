// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/protocol/history/node_history.h"

#include "nodecore/protocol/health/health_json.h"
#include "nodecore/protocol/json_reader.h"
#include "nodecore/protocol/json_writer.h"
#include "nodecore/protocol/words/field.h"

#include <QJsonDocument>

#include <algorithm>

namespace ringmaster {

namespace {

constexpr QLatin1StringView untilField("until");
constexpr QLatin1StringView openField("open");
constexpr QLatin1StringView fromField("from_ms");

// Small enough that the sums of a week and of all members cannot overflow.
constexpr qint64 largestFigure = qint64{1} << 50;
constexpr qint64 longestSpanMs = std::chrono::milliseconds(std::chrono::hours(1)).count();

constexpr auto plainFigures = std::to_array<std::pair<QLatin1StringView, qint64 NodeFigures::*>>({
    {QLatin1StringView("reads"), &NodeFigures::reads},
    {QLatin1StringView("writes"), &NodeFigures::writes},
    {QLatin1StringView("keys_copied"), &NodeFigures::copied},
    {field::readRepairs, &NodeFigures::readRepairs},
    {field::hintsDelivered, &NodeFigures::hintsDelivered},
    {field::hints, &NodeFigures::hints},
    {field::diskBytes, &NodeFigures::diskBytes},
    {field::diskFreeBytes, &NodeFigures::diskFreeBytes},
    {field::memoryBytes, &NodeFigures::memoryBytes},
});

void writeLatencyCounts(JsonWriter& json, QLatin1StringView operation, const LatencyCounts& latencies)
{
    LatencyHistogram histogram;
    latencies.addTo(histogram);
    json.objectField(operation, [&] {
        json.name(field::p99);
        json.milliseconds(histogram.percentile(0.99));
        json.arrayField(field::counts, latencies.buckets(), [&](const LatencyCounts::Bucket& bucket) {
            json.count(bucket.number);
            json.count(bucket.count);
        });
    });
}

LatencyCounts readLatencyCounts(JsonReader& span, QLatin1StringView operation)
{
    const QJsonArray pairs = span.child(field::latencyMs).value(operation)[field::counts].toArray();
    if (pairs.size() > qsizetype{2} * LatencyHistogram::buckets) {
        span.reject(field::counts);
        return {};
    }
    LatencyHistogram histogram;
    for (qsizetype i = 0; i < pairs.size(); i += 2) {
        const auto bucket = span.asInteger(field::counts, pairs.at(i), 0, LatencyHistogram::buckets - 1);
        const auto count = span.asInteger(field::counts, pairs.at(i + 1), 0, largestFigure);
        if (bucket && count)
            histogram.add(static_cast<int>(*bucket), static_cast<quint64>(*count));
    }
    return LatencyCounts(histogram);
}

template <class T>
QByteArray jsonListOf(QLatin1StringView name, const QList<T>& values)
{
    QByteArrayList texts;
    for (const T& value : values)
        texts.append(jsonTextOf(value));
    return '"' + QByteArray(name.data(), name.size()) + "\":[" + texts.join(',') + ']';
}

template <class T>
std::optional<QList<T>> listFrom(const QJsonValue& array, qsizetype most,
                                 std::optional<T> (*read)(const QJsonObject&))
{
    if (!array.isArray() || array.toArray().size() > most)
        return std::nullopt;
    QList<T> values;
    for (const auto& element : array.toArray()) {
        std::optional<T> value = read(element.toObject());
        if (!value)
            return std::nullopt;
        values.append(std::move(*value));
    }
    return values;
}

} // namespace

bool Episode::touches(const Episode& other) const
{
    return finding.code == other.finding.code && finding.subjects == other.finding.subjects &&
           finding.severity == other.finding.severity &&
           until.secsTo(other.finding.since) <= longestBreak.count() &&
           other.until.secsTo(finding.since) <= longestBreak.count();
}

void Episode::join(const Episode& other)
{
    const QDateTime since = std::min(finding.since, other.finding.since);
    const bool isPlanned = finding.isPlanned && other.finding.isPlanned;
    if (other.until >= until)
        finding = other.finding;
    finding.since = since;
    finding.isPlanned = isPlanned;
    until = std::max(until, other.until);
    isOpen = isOpen || other.isOpen;
}

QJsonObject toJson(const Episode& episode)
{
    QJsonObject object = toJson(episode.finding);
    object.insert(untilField, health_json::of(episode.until));
    object.insert(openField, episode.isOpen);
    return object;
}

QByteArray jsonTextOf(const Episode& episode)
{
    return QJsonDocument(toJson(episode)).toJson(QJsonDocument::Compact);
}

QByteArray jsonTextOf(const FigureSpan& span)
{
    JsonWriter json;
    json.beginObject();
    json.integerField(fromField, span.fromMs);
    json.integerField(field::ms, span.figures.ms);
    for (const auto& [name, figure] : plainFigures)
        json.integerField(name, span.figures.*figure);
    json.objectField(field::failures, [&] {
        for (const auto& [kind, word] : wordsOf<FailureKind>) {
            if (const qint64 count = span.figures.failures.at(static_cast<size_t>(kind)); count > 0)
                json.integerField(word, count);
        }
    });
    json.objectField(field::latencyMs, [&] {
        writeLatencyCounts(json, field::get, span.figures.readLatencies);
        writeLatencyCounts(json, field::put, span.figures.writeLatencies);
    });
    json.endObject();
    return json.take();
}

QByteArray jsonTextOf(const NodeHistory& history)
{
    return '{' + jsonListOf(history_word::findings, history.episodes) + ',' +
           jsonListOf(history_word::figures, history.spans) + '}';
}

std::optional<Episode> episodeFrom(const QJsonObject& object)
{
    const std::optional<Finding> finding = findingFrom(object);
    const QDateTime until = health_json::time(object.value(untilField));
    if (!finding || !finding->since.isValid() || !until.isValid())
        return std::nullopt;
    return Episode{.finding = *finding, .until = until, .isOpen = object.value(openField).toBool()};
}

std::optional<FigureSpan> figureSpanFrom(const QJsonObject& object)
{
    JsonReader reader(object, JsonSource::Answer);
    reader.require(fromField);
    reader.require(field::ms);
    FigureSpan span;
    span.fromMs = reader.integer(fromField, 0, largestFigure).value_or(0);
    span.figures.ms = reader.integer(field::ms, 1, longestSpanMs).value_or(0);
    for (const auto& [name, figure] : plainFigures)
        span.figures.*figure = reader.integer(name, 0, largestFigure).value_or(0);
    JsonReader failures(reader.child(field::failures), JsonSource::Answer);
    for (const auto& [kind, word] : wordsOf<FailureKind>)
        span.figures.failures.at(static_cast<size_t>(kind)) =
            failures.integer(word, 0, largestFigure).value_or(0);
    span.figures.readLatencies = readLatencyCounts(reader, field::get);
    span.figures.writeLatencies = readLatencyCounts(reader, field::put);
    if (reader.failed() || failures.failed())
        return std::nullopt;
    return span;
}

std::optional<NodeHistory> nodeHistoryFrom(const QJsonObject& object)
{
    auto episodes = listFrom(object.value(history_word::findings), NodeHistory::mostEpisodes, episodeFrom);
    auto spans = listFrom(object.value(history_word::figures), NodeHistory::mostSpans, figureSpanFrom);
    if (!episodes || !spans)
        return std::nullopt;
    return NodeHistory{.episodes = std::move(*episodes), .spans = std::move(*spans)};
}

} // namespace ringmaster
