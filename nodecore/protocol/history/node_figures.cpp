// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/protocol/history/node_figures.h"

#include <algorithm>

namespace ringmaster {

FailureKind failureKindOf(const ApiWord<ErrorWord>& word)
{
    if (word == ErrorWord::QuorumNotMet)
        return FailureKind::Quorum;
    if (word == ErrorWord::DeadlinePassed)
        return FailureKind::Deadline;
    if (word == ErrorWord::ReadOnly)
        return FailureKind::ReadOnly;
    if (word == ErrorWord::Unavailable)
        return FailureKind::Unavailable;
    for (const ErrorWord refusal : {ErrorWord::Malformed, ErrorWord::Absent, ErrorWord::Conflict,
                                    ErrorWord::PreconditionFailed, ErrorWord::TooLarge}) {
        if (word == refusal)
            return FailureKind::Refused;
    }
    return FailureKind::Internal;
}

LatencyCounts::LatencyCounts(const LatencyHistogram& latencies)
{
    for (int bucket = 0; bucket < LatencyHistogram::buckets; ++bucket) {
        if (latencies.count(bucket) > 0)
            m_buckets.push_back({.count = latencies.count(bucket), .number = static_cast<quint64>(bucket)});
    }
    m_buckets.shrink_to_fit();
}

LatencyCounts LatencyCounts::since(const LatencyCounts& before) const
{
    LatencyHistogram known;
    before.addTo(known);
    LatencyHistogram added;
    for (const Bucket& bucket : m_buckets) {
        const int number = bucket.number;
        if (bucket.count > known.count(number))
            added.add(number, bucket.count - known.count(number));
    }
    return LatencyCounts(added);
}

void LatencyCounts::add(const LatencyCounts& other)
{
    LatencyHistogram sum;
    addTo(sum);
    other.addTo(sum);
    *this = LatencyCounts(sum);
}

void LatencyCounts::addTo(LatencyHistogram& sum) const
{
    for (const Bucket& bucket : m_buckets)
        sum.add(bucket.number, bucket.count);
}

std::optional<NodeFigures> figuresBetween(const NodeFigures& before, const NodeFigures& now)
{
    if (now.ms <= before.ms || now.reads < before.reads || now.writes < before.writes)
        return std::nullopt;
    NodeFigures figures = now;
    figures.ms -= before.ms;
    figures.reads -= before.reads;
    figures.writes -= before.writes;
    for (size_t kind = 0; kind < failureKinds; ++kind) {
        if (now.failures.at(kind) < before.failures.at(kind))
            return std::nullopt;
        figures.failures.at(kind) -= before.failures.at(kind);
    }
    figures.readLatencies = now.readLatencies.since(before.readLatencies);
    figures.writeLatencies = now.writeLatencies.since(before.writeLatencies);
    for (const auto count : {&NodeFigures::copied, &NodeFigures::readRepairs, &NodeFigures::hintsDelivered})
        figures.*count = std::max<qint64>(0, now.*count - before.*count);
    return figures;
}

void extend(NodeFigures& figures, const NodeFigures& next)
{
    figures.ms += next.ms;
    figures.reads += next.reads;
    figures.writes += next.writes;
    for (size_t kind = 0; kind < failureKinds; ++kind)
        figures.failures.at(kind) += next.failures.at(kind);
    figures.readLatencies.add(next.readLatencies);
    figures.writeLatencies.add(next.writeLatencies);
    figures.copied += next.copied;
    figures.readRepairs += next.readRepairs;
    figures.hintsDelivered += next.hintsDelivered;
    figures.hints = std::max(figures.hints, next.hints);
    figures.diskBytes = next.diskBytes;
    figures.diskFreeBytes = next.diskFreeBytes;
    figures.memoryBytes = next.memoryBytes;
}

} // namespace ringmaster
