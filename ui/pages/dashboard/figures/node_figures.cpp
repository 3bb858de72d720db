// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/dashboard/figures/node_figures.h"

namespace ringmaster {

namespace {

LatencyCounts countsOf(const ClientLatencies& latencies)
{
    LatencyHistogram histogram;
    for (const auto& [bucket, count] : latencies)
        histogram.add(bucket, static_cast<quint64>(count));
    return LatencyCounts(histogram);
}

NodeFigures totalsOf(const ClientStats& stats)
{
    NodeFigures totals{.ms = stats.uptimeMs,
                       .reads = stats.requests.gets,
                       .writes = stats.requests.puts + stats.requests.deletes,
                       .readLatencies = countsOf(stats.requests.getLatencies),
                       .writeLatencies = countsOf(stats.requests.putLatencies),
                       .copied = stats.repair.objectsTaken + stats.repair.objectsGiven,
                       .readRepairs = stats.repair.readRepairs,
                       .hintsDelivered = stats.repair.hintsDelivered,
                       .hints = stats.hints.count,
                       .diskBytes = stats.diskBytes,
                       .diskFreeBytes = stats.diskFreeBytes,
                       .memoryBytes = stats.memoryBytes};
    for (const auto& [word, number] : stats.requests.failures)
        totals.failures.at(size_t(failureKindOf(word))) += number;
    return totals;
}

} // namespace

std::optional<NodeFigures> figuresBetween(const ClientStats& before, const ClientStats& now)
{
    return figuresBetween(totalsOf(before), totalsOf(now));
}

} // namespace ringmaster
