// SPDX-License-Identifier: GPL-3.0-or-later
// Histogram of request latencies with 8 buckets per doubling, so a percentile is exact to within 9 %. Each
// call of age() halves all counts, so that percentiles follow the present.
//
// The percentiles of several nodes or of a longer time come from the sum of their histograms, never from an
// average of their percentiles.
#pragma once

#include "nodecore/base/types.h"

#include <array>

namespace ringmaster {

class LatencyHistogram {
    // From 1 µs to 2^27 µs (over two minutes), 8 buckets per doubling; the first and last bucket are
    // open-ended.
    static constexpr int doublings = 27;
    static constexpr int perDoubling = 8;

public:
    static constexpr int buckets = doublings * perDoubling;

    void add(Duration took);
    // Adds what another histogram has counted. REQUIRES: 0 <= bucket < buckets.
    void add(int bucket, quint64 count) { m_counts[static_cast<size_t>(bucket)] += count; }
    quint64 count(int bucket) const { return m_counts[static_cast<size_t>(bucket)]; }
    // Returns how many latencies are below the limit. Exact if the limit is a power of two in microseconds.
    quint64 countBelow(Duration limit) const;
    // The sum of everything that was passed to add(Duration).
    Duration sum() const { return m_sum; }
    void age();
    // Returns the upper end of the bucket that contains the percentile, zero if the histogram is empty. 0 <
    // fraction <= 1.
    Duration percentile(double fraction) const;

private:
    static Duration upperEndOf(size_t bucket);

    std::array<quint64, buckets> m_counts{};
    Duration m_sum{0};
};

} // namespace ringmaster
