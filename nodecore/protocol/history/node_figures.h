// SPDX-License-Identifier: GPL-3.0-or-later
// What a node has done in some time. Plain values.
//
// Figures of several nodes, or of a longer time, are added up. Latencies are kept as counts per bucket,
// because percentiles cannot be added.
#pragma once

#include "nodecore/base/duration_histogram.h"
#include "nodecore/protocol/words/api_word.h"
#include "nodecore/protocol/words/error_word.h"

#include <array>
#include <cstdint>
#include <optional>
#include <vector>

namespace ringmaster {

enum class FailureKind : std::uint8_t { Quorum, Deadline, ReadOnly, Unavailable, Refused, Internal };

template <>
inline constexpr auto wordsOf<FailureKind> = std::to_array<Word<FailureKind>>({
    {FailureKind::Quorum, wordOf(ErrorWord::QuorumNotMet)},
    {FailureKind::Deadline, wordOf(ErrorWord::DeadlinePassed)},
    {FailureKind::ReadOnly, wordOf(ErrorWord::ReadOnly)},
    {FailureKind::Unavailable, wordOf(ErrorWord::Unavailable)},
    {FailureKind::Refused, QLatin1StringView("refused")},
    {FailureKind::Internal, wordOf(ErrorWord::Internal)},
});
inline constexpr size_t failureKinds = wordsOf<FailureKind>.size();

FailureKind failureKindOf(const ApiWord<ErrorWord>& word);

// A LatencyHistogram without its empty buckets.
class LatencyCounts {
public:
    struct Bucket {
        quint64 count : 56;
        quint64 number : 8;
        friend bool operator==(const Bucket&, const Bucket&) = default;
    };
    static_assert(LatencyHistogram::buckets <= 256);

    LatencyCounts() = default;
    explicit LatencyCounts(const LatencyHistogram& latencies);

    const std::vector<Bucket>& buckets() const { return m_buckets; } // sorted by number
    // Returns the requests that `before` has not counted yet.
    LatencyCounts since(const LatencyCounts& before) const;
    void add(const LatencyCounts& other);
    void addTo(LatencyHistogram& sum) const;
    friend bool operator==(const LatencyCounts&, const LatencyCounts&) = default;

private:
    std::vector<Bucket> m_buckets;
};

struct NodeFigures {
    qint64 ms = 0; // the time that these figures cover
    qint64 reads = 0;
    qint64 writes = 0; // and deletes
    std::array<qint64, failureKinds> failures{};
    LatencyCounts readLatencies = {};
    LatencyCounts writeLatencies = {};
    qint64 copied = 0; // keys moved by anti-entropy, also for a change of the ring
    qint64 readRepairs = 0;
    qint64 hintsDelivered = 0;
    // At the end of that time.
    qint64 hints = 0; // writes that the node keeps for others
    qint64 diskBytes = 0;
    qint64 diskFreeBytes = 0;
    qint64 memoryBytes = 0;
    friend bool operator==(const NodeFigures&, const NodeFigures&) = default;
};

// before and now: the totals since the node's start. Returns nothing if the node was restarted in between:
// then its uptime or one of its counts is smaller.
std::optional<NodeFigures> figuresBetween(const NodeFigures& before, const NodeFigures& now);

// Adds the figures of the time that follows. Of the hints, the larger number counts, so that no peak is lost.
void extend(NodeFigures& figures, const NodeFigures& next);

} // namespace ringmaster
