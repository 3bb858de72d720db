// SPDX-License-Identifier: GPL-3.0-or-later
// A histogram of durations with logarithmic buckets, each divided into 32 linear parts, so percentiles are
// exact to 3.2 % (the layout of Tene's HdrHistogram). Fixed size; recording takes constant time.
#pragma once

#include <array>
#include <chrono>
#include <cstdint>

namespace ringmaster {

class LoadHistogram {
public:
    void record(std::chrono::nanoseconds duration);
    void add(const LoadHistogram& other);

    std::uint64_t count() const { return m_count; }
    std::chrono::nanoseconds max() const { return m_max; }
    std::chrono::nanoseconds mean() const;
    // Returns the duration that this fraction (0 to 1) of the records does not exceed, rounded up to the end
    // of its bucket. Zero if there are no records.
    std::chrono::nanoseconds percentile(double share) const;

private:
    static constexpr unsigned partBits = 5; // 32 parts
    static constexpr std::size_t bucketCount = (64 - partBits) << partBits;

    static std::size_t bucketOf(std::uint64_t ns);
    static std::uint64_t endOf(std::size_t bucket);

    std::array<std::uint64_t, bucketCount> m_buckets{};
    std::uint64_t m_count = 0;
    std::chrono::nanoseconds m_sum{0};
    std::chrono::nanoseconds m_max{0};
};

} // namespace ringmaster
