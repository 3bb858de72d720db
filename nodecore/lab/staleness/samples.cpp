// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/staleness/samples.h"

#include <algorithm>

namespace ringmaster::staleness {

double drawFrom(const std::vector<double>& times, std::mt19937_64& random)
{
    return times.empty() ? 0 : times[random() % times.size()];
}

void LinkTimes::add(int from, int to, double ms)
{
    const double time = std::max(0.0, ms);
    m_byLink[{from, to}].push_back(time);
    (from == to ? m_local : m_remote).push_back(time);
}

double LinkTimes::draw(int from, int to, std::mt19937_64& random) const
{
    const auto link = m_byLink.find({from, to});
    return drawFrom(link != m_byLink.end() ? link->second : from == to ? m_local : m_remote, random);
}

} // namespace ringmaster::staleness
