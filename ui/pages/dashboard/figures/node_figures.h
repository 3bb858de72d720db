// SPDX-License-Identifier: GPL-3.0-or-later
// What a node has done in a short time: the difference of two answers of its statistics. Plain values.
//
// Figures of several nodes, or of a longer time, are added up. Latencies are kept as counts per bucket,
// because percentiles cannot be added.
#pragma once

#include "nodecore/base/duration_histogram.h"
#include "nodecore/client/node_inspection.h"

#include <array>
#include <optional>
#include <vector>

namespace ringmaster {

enum class FailureKind : quint8 { Quorum, Deadline, ReadOnly, Unavailable, Refused, Internal };
inline constexpr size_t failureKinds = 6;

FailureKind failureKindOf(const ApiWord<ErrorWord>& word);

// Only buckets with requests, sorted by bucket.
class LatencyCounts {
public:
    LatencyCounts() = default;
    // now and before: since the node's start, sorted by bucket.
    LatencyCounts(const ClientLatencies& now, const ClientLatencies& before);

    void add(const LatencyCounts& other);
    void addTo(LatencyHistogram& sum) const;

private:
    struct Bucket {
        quint32 count = 0;
        quint8 number = 0;
    };
    std::vector<Bucket> m_buckets;
};
static_assert(LatencyHistogram::buckets <= 256);

struct NodeFigures {
    qint64 ms = 0; // the time that these figures cover
    qint64 reads = 0;
    qint64 writes = 0; // and deletes
    std::array<quint32, failureKinds> failures{};
    LatencyCounts readLatencies;
    LatencyCounts writeLatencies;
    qint64 copied = 0; // keys moved by anti-entropy, also for a change of the ring
    qint64 readRepairs = 0;
    qint64 hintsDelivered = 0;
    // At the end of that time.
    qint64 hints = 0; // writes that the node keeps for others
    qint64 diskBytes = 0;
    qint64 diskFreeBytes = 0;
    qint64 memoryBytes = 0;
};

// Returns nothing if the node was restarted in between: then its uptime or one of its counts is smaller.
std::optional<NodeFigures> figuresBetween(const ClientStats& before, const ClientStats& now);

// Adds the figures of the time that follows. Of the hints, the larger number counts, so that no peak is lost.
void extend(NodeFigures& figures, const NodeFigures& next);

} // namespace ringmaster
