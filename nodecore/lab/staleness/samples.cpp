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

double Samples::drawRead(int from, int to, std::mt19937_64& random) const
{
    if (from == to || reads.has(from, to))
        return reads.draw(from, to, random);
    if (reads.has(to, from) || !writes.has(from, to))
        return reads.draw(to, from, random);
    const double commit = writes.draw(to, to, random);
    return std::max(0.0, writes.draw(from, to, random) - commit);
}

} // namespace ringmaster::staleness
