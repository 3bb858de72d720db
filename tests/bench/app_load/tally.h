// SPDX-License-Identifier: GPL-3.0-or-later
// Counts the answers of a load, and prints the result line of ../peers/load.lua.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <vector>

namespace ringmaster::bench {

class Tally {
public:
    using Clock = std::chrono::steady_clock;

    // The load's time begins now.
    explicit Tally(std::chrono::seconds duration)
        : m_duration(duration)
    {}

    bool isOver() const { return Clock::now() >= m_began + m_duration; }

    // Records one round trip, which has carried so many requests.
    void add(Clock::time_point sent, bool isRight, int requests = 1)
    {
        m_latencies.emplace_back(Clock::now() - sent);
        m_requests += requests;
        m_wrong += isRight ? 0 : 1;
    }

    // Requires at least one round trip.
    void print()
    {
        const std::chrono::duration<double, std::micro> took = Clock::now() - m_began;
        std::ranges::sort(m_latencies);
        const size_t count = m_latencies.size();
        std::printf(R"({"requests": %d, "microseconds": %.0f, "refused": %d, "broken": 0, )"
                    R"("p50_ms": %.3f, "p99_ms": %.3f})"
                    "\n",
                    m_requests, took.count(), m_wrong, m_latencies[count / 2].count(),
                    m_latencies[count * 99 / 100].count());
    }

private:
    const std::chrono::seconds m_duration;
    const Clock::time_point m_began = Clock::now();
    std::vector<std::chrono::duration<double, std::milli>> m_latencies;
    int m_requests = 0;
    int m_wrong = 0;
};

} // namespace ringmaster::bench
