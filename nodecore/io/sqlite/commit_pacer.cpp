// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/commit_pacer.h"

namespace ringmaster {

void CommitPacer::commitBegins(int objects, Time now, double crowding)
{
    // Some clients wait for the commit of another node. If every node waited for all of them, none would
    // begin.
    constexpr int spareObjects = 8;
    constexpr double fading = 31.0 / 32;
    m_peak = std::min<double>(enoughObjects + spareObjects, std::max<double>(objects, m_peak * fading));
    constexpr int longestBackOff = 256;
    if (objects > 0 && 3 * objects < m_goal.objects && now >= m_goal.until)
        m_unpaced = m_backOff = std::min(longestBackOff, 4 * m_backOff + 2);
    else if (m_unpaced > 0)
        --m_unpaced;
    else
        m_backOff = m_backOff * 3 / 4;
    const int expected =
        objects > 1 && m_unpaced == 0 ? static_cast<int>(std::max(m_peak / 2, m_peak - spareObjects)) : 0;
    const auto wait = expected * waitPerObject * std::clamp(crowding, 1.0, mostStretch);
    const auto pause = std::min(std::min(crowding, 1.0) * longestPause, m_peak * pausePerObject);
    m_goal = {.objects = expected,
              .until = now + std::chrono::round<Time::duration>(wait),
              .pauseEnds = objects > 1 ? now + std::chrono::round<Time::duration>(pause) : now};
}

} // namespace ringmaster
