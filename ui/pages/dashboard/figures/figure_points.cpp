// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/dashboard/figures/figure_points.h"

#include <algorithm>
#include <iterator>
#include <limits>

namespace ringmaster {

namespace {

// Two answers of a busy node are not exactly as far apart as the frames.
constexpr qint64 slackMs = 1500;

double latencyMs(const LatencyHistogram& latencies, double fraction)
{
    const Duration found = latencies.percentile(fraction);
    return found > Duration{0} ? std::chrono::duration<double, std::milli>(found).count()
                               : std::numeric_limits<double>::quiet_NaN();
}

} // namespace

std::optional<FigurePoint> pointOf(const FigureFrame& frame, const QString& node)
{
    FigurePoint point;
    LatencyHistogram reads;
    LatencyHistogram writes;
    bool isKnown = false;
    for (const auto& [name, figures] : frame.nodes) {
        if (!node.isEmpty() && name != node)
            continue;
        isKnown = true;
        const double seconds = static_cast<double>(figures.ms) / 1000;
        point.reads += static_cast<double>(figures.reads) / seconds;
        point.writes += static_cast<double>(figures.writes) / seconds;
        for (size_t kind = 0; kind < failureKinds; ++kind) {
            point.failures.at(kind) += static_cast<quint64>(figures.failures.at(kind));
            point.failed += static_cast<double>(figures.failures.at(kind)) / seconds;
        }
        figures.readLatencies.addTo(reads);
        figures.writeLatencies.addTo(writes);
        point.hints += static_cast<double>(figures.hints);
        point.hintsDelivered += static_cast<double>(figures.hintsDelivered) / seconds;
        point.copied += static_cast<double>(figures.copied) / seconds;
        point.readRepairs += static_cast<double>(figures.readRepairs) / seconds;
        if (const auto disk = static_cast<double>(figures.diskBytes); disk >= point.disk) {
            point.disk = disk;
            point.diskFree = static_cast<double>(figures.diskFreeBytes);
            point.diskNode = name;
        }
        if (const auto memory = static_cast<double>(figures.memoryBytes); memory >= point.memory) {
            point.memory = memory;
            point.memoryNode = name;
        }
    }
    if (!isKnown)
        return std::nullopt;
    point.span = {frame.fromMs, frame.toMs};
    point.requests = point.reads + point.writes;
    point.readP50 = latencyMs(reads, 0.5);
    point.readP99 = latencyMs(reads, 0.99);
    point.writeP50 = latencyMs(writes, 0.5);
    point.writeP99 = latencyMs(writes, 0.99);
    return point;
}

QList<FigurePoint> figurePoints(const FigureHistory& history, const QString& node, TimeSpan span)
{
    const std::deque<FigureFrame>& frames = history.frames();
    auto first = std::partition_point(frames.begin(), frames.end(),
                                      [&](const FigureFrame& frame) { return frame.toMs < span.fromMs; });
    if (first != frames.begin())
        --first;
    QList<FigurePoint> points;
    for (auto frame = first; frame != frames.end(); ++frame) {
        std::optional<FigurePoint> point = pointOf(*frame, node);
        if (!point)
            continue;
        point->followsGap = points.isEmpty() || frame->fromMs > points.last().span.toMs + slackMs;
        points.append(*point);
        if (frame->fromMs > span.toMs)
            break;
    }
    return points;
}

QList<Absence> absencesIn(const FigureHistory& history, const QStringList& nodes, TimeSpan span)
{
    QList<Absence> absences;
    for (const QString& node : nodes) {
        qint64 seenMs = 0;
        qint64 observedMs = 0;
        const auto add = [&](qint64 untilMs) {
            const bool wasAway = seenMs > 0 && untilMs > seenMs + slackMs;
            if (wasAway && untilMs > span.fromMs && seenMs < span.toMs)
                absences.append({node, {seenMs, untilMs}});
        };
        for (const FigureFrame& frame : history.frames()) {
            if (seenMs > 0 && frame.fromMs > observedMs) { // nobody has observed the time between
                add(observedMs);
                seenMs = frame.fromMs;
            }
            observedMs = frame.toMs;
            if (!frame.nodes.contains(node))
                continue;
            add(frame.fromMs);
            seenMs = frame.toMs;
        }
        if (!history.frames().empty())
            add(history.frames().back().toMs);
    }
    return absences;
}

QStringList busiestNodes(const FigureHistory& history, QStringList nodes, TimeSpan span)
{
    if (nodes.size() <= mostNodeCurves)
        return nodes;
    std::map<QString, qint64> requests;
    for (const FigureFrame& frame : history.frames()) {
        if (frame.toMs <= span.fromMs || frame.fromMs >= span.toMs)
            continue;
        for (const auto& [name, figures] : frame.nodes)
            requests[name] += figures.reads + figures.writes;
    }
    QStringList busiest = nodes;
    std::ranges::stable_sort(busiest, std::greater(), [&](const QString& node) { return requests[node]; });
    busiest.resize(mostNodeCurves);
    nodes.removeIf([&](const QString& node) { return !busiest.contains(node); });
    return nodes;
}

QList<FigurePoint> ChartContent::visiblePoints() const
{
    QList<FigurePoint> visible;
    std::copy_if(points.begin(), points.end(), std::back_inserter(visible), [this](const FigurePoint& point) {
        return point.span.toMs > span.fromMs && point.span.fromMs < span.toMs;
    });
    return visible;
}

const FigurePoint* pointAt(const QList<FigurePoint>& points, qint64 ms)
{
    const auto found = std::partition_point(points.begin(), points.end(),
                                            [&](const FigurePoint& point) { return point.span.toMs < ms; });
    return found != points.end() && found->span.fromMs <= ms ? &*found : nullptr;
}

std::array<quint64, failureKinds> failuresIn(const QList<FigurePoint>& points)
{
    std::array<quint64, failureKinds> sum{};
    for (const FigurePoint& point : points) {
        for (size_t kind = 0; kind < failureKinds; ++kind)
            sum.at(kind) += point.failures.at(kind);
    }
    return sum;
}

} // namespace ringmaster
