// SPDX-License-Identifier: GPL-3.0-or-later
// A histogram of durations in which each doubling is divided into equal parts, as in Tene's HdrHistogram. Its
// size is fixed, and adding a duration takes constant time.
//
// The percentiles of several nodes or of a longer time come from the sum of their histograms, never from an
// average of their percentiles.
#pragma once

#include "nodecore/base/types.h"

#include <algorithm>
#include <array>
#include <bit>
#include <cmath>
#include <numeric>

namespace ringmaster {

// Covers 1 to 2^doublings Units, with 2^partBits buckets for each doubling. The first and the last bucket are
// open-ended.
template <class Unit, int doublings, int partBits>
class DurationHistogram {
    static constexpr int parts = 1 << partBits;

public:
    static constexpr int buckets = doublings * parts;

    void add(Duration took)
    {
        ++m_counts[bucketOf(took)];
        m_sum += took;
        m_max = std::max(m_max, took);
    }
    void add(const DurationHistogram& other)
    {
        std::ranges::transform(m_counts, other.m_counts, m_counts.begin(), std::plus());
        m_sum += other.m_sum;
        m_max = std::max(m_max, other.m_max);
    }
    // Changes neither sum() nor max(). REQUIRES: 0 <= bucket < buckets.
    void add(int bucket, quint64 count) { m_counts[static_cast<size_t>(bucket)] += count; }
    // Halves all counts, so that percentiles follow the present.
    void age()
    {
        for (quint64& count : m_counts)
            count /= 2;
    }

    quint64 count() const { return std::accumulate(m_counts.begin(), m_counts.end(), quint64{0}); }
    quint64 count(int bucket) const { return m_counts[static_cast<size_t>(bucket)]; }
    // Exact if the limit is a power of two in Units.
    quint64 countBelow(Duration limit) const
    {
        quint64 below = 0;
        for (int bucket = 0; bucket < buckets && upperEndOf(bucket) <= limit; ++bucket)
            below += count(bucket);
        return below;
    }
    Duration sum() const { return m_sum; }
    Duration max() const { return m_max; }
    // Returns the upper end of the bucket that contains the percentile, which may exceed max(); zero if the
    // histogram is empty. 0 < fraction <= 1.
    Duration percentile(double fraction) const
    {
        const auto rank = static_cast<quint64>(std::ceil(fraction * static_cast<double>(count())));
        if (rank == 0)
            return Duration{0};
        int bucket = 0;
        for (quint64 seen = count(0); seen < rank && bucket + 1 < buckets;)
            seen += count(++bucket);
        return upperEndOf(bucket);
    }

private:
    // The highest bit selects the doubling, and the bits below it select the part.
    static size_t bucketOf(Duration took)
    {
        const auto units = static_cast<quint64>(std::clamp<qint64>(
            std::chrono::duration_cast<Unit>(took).count(), 1, (qint64{1} << doublings) - 1));
        const auto doubling = static_cast<size_t>(std::bit_width(units)) - 1;
        return doubling * parts + (units << partBits >> doubling) % parts;
    }
    static Duration upperEndOf(int bucket)
    {
        const double units =
            std::ldexp(1.0 + static_cast<double>(bucket % parts + 1) / parts, bucket / parts);
        return std::chrono::duration_cast<Duration>(
            std::chrono::duration<double, typename Unit::period>(units));
    }
    static_assert(doublings + partBits < 64);

    std::array<quint64, buckets> m_counts{};
    Duration m_sum{0};
    Duration m_max{0};
};

// The latencies of a node's requests: 1 µs to over two minutes, exact to 12.5 %. The numbers of its buckets
// are part of the HTTP API.
using LatencyHistogram = DurationHistogram<std::chrono::microseconds, 27, 3>;

} // namespace ringmaster
