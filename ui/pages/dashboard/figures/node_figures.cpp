// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/dashboard/figures/node_figures.h"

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

LatencyCounts::LatencyCounts(const ClientLatencies& now, const ClientLatencies& before)
{
    auto old = before.begin();
    for (const auto& [bucket, count] : now) {
        while (old != before.end() && old->first < bucket)
            ++old;
        const qint64 known = old != before.end() && old->first == bucket ? old->second : 0;
        if (count > known)
            m_buckets.push_back({static_cast<quint32>(count - known), static_cast<quint8>(bucket)});
    }
}

void LatencyCounts::add(const LatencyCounts& other)
{
    std::vector<Bucket> sum;
    sum.reserve(m_buckets.size() + other.m_buckets.size());
    auto ours = m_buckets.begin();
    for (const Bucket& theirs : other.m_buckets) {
        while (ours != m_buckets.end() && ours->number < theirs.number)
            sum.push_back(*ours++);
        sum.push_back(theirs);
        if (ours != m_buckets.end() && ours->number == theirs.number)
            sum.back().count += (ours++)->count;
    }
    sum.insert(sum.end(), ours, m_buckets.end());
    sum.shrink_to_fit();
    m_buckets = std::move(sum);
}

void LatencyCounts::addTo(LatencyHistogram& sum) const
{
    for (const Bucket& bucket : m_buckets)
        sum.add(bucket.number, bucket.count);
}

namespace {

std::array<qint64, failureKinds> failuresOf(const ClientRequests& requests)
{
    std::array<qint64, failureKinds> sums{};
    for (const auto& [word, number] : requests.failures)
        sums.at(size_t(failureKindOf(word))) += number;
    return sums;
}

} // namespace

std::optional<NodeFigures> figuresBetween(const ClientStats& before, const ClientStats& now)
{
    const ClientRequests& was = before.requests;
    const ClientRequests& is = now.requests;
    const qint64 ms = now.uptimeMs - before.uptimeMs;
    if (ms <= 0 || is.gets < was.gets || is.puts < was.puts || is.deletes < was.deletes)
        return std::nullopt;
    NodeFigures figures;
    figures.ms = ms;
    figures.reads = is.gets - was.gets;
    figures.writes = is.puts - was.puts + is.deletes - was.deletes;
    const std::array<qint64, failureKinds> failed = failuresOf(is);
    const std::array<qint64, failureKinds> hadFailed = failuresOf(was);
    for (size_t kind = 0; kind < failureKinds; ++kind) {
        if (failed.at(kind) < hadFailed.at(kind))
            return std::nullopt;
        figures.failures.at(kind) = static_cast<quint32>(failed.at(kind) - hadFailed.at(kind));
    }
    figures.readLatencies = {is.getLatencies, was.getLatencies};
    figures.writeLatencies = {is.putLatencies, was.putLatencies};
    const auto growth = [&](qint64 ClientRepair::*count) {
        return std::max<qint64>(0, now.repair.*count - before.repair.*count);
    };
    figures.copied = growth(&ClientRepair::objectsTaken) + growth(&ClientRepair::objectsGiven);
    figures.readRepairs = growth(&ClientRepair::readRepairs);
    figures.hintsDelivered = growth(&ClientRepair::hintsDelivered);
    figures.hints = now.hints.count;
    figures.diskBytes = now.diskBytes;
    figures.diskFreeBytes = now.diskFreeBytes;
    figures.memoryBytes = now.memoryBytes;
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
