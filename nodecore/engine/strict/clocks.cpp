// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/strict/clocks.h"

#include "nodecore/engine/version/strict_prefixes.h"

#include <algorithm>
#include <utility>

namespace ringmaster::strict {

Clocks::Clocks(WallTime own, std::vector<Reading> readings, size_t primaries)
    : m_own(own)
    , m_readings(std::move(readings))
    , m_majority(static_cast<size_t>(majorityOf(primaries)))
{
    std::ranges::sort(m_readings, {}, [](const Reading& reading) { return reading.now.msSinceEpoch; });
}

WallTime Clocks::reached() const
{
    return m_readings.size() < m_majority ? m_own : m_readings[m_readings.size() - m_majority].now;
}

WallTime Clocks::notPassed() const
{
    return m_readings.size() < m_majority ? m_own : m_readings[m_majority - 1].now;
}

bool Clocks::isOver(quint64 version, WallTime end) const
{
    const auto agrees = [&](const Reading& reading) {
        return end <= reading.now || reading.dueVersion == version;
    };
    return std::cmp_greater_equal(std::ranges::count_if(m_readings, agrees), m_majority);
}

bool Clocks::disagree() const
{
    constexpr qint64 toleratedMs = 500;
    return notPassed().msSinceEpoch - reached().msSinceEpoch > toleratedMs;
}

bool Clocks::isDisputed() const
{
    const auto due =
        std::ranges::count_if(m_readings, [](const Reading& each) { return each.dueVersion != 0; });
    return disagree() || (due > 0 && std::cmp_less(due, m_majority));
}

} // namespace ringmaster::strict
