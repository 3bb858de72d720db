// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/commit_pacer.h"

namespace ringmaster {

void CommitPacer::commitBegins(int objects, Time now)
{
    constexpr double fading = 31.0 / 32;
    m_peak = std::min<double>(enoughObjects, std::max<double>(objects, m_peak * fading));
    constexpr int longestBackOff = 256;
    if (objects > 0 && 4 * objects < m_goal.objects && now >= m_goal.until)
        m_unpaced = m_backOff = std::min(longestBackOff, 4 * m_backOff + 2);
    else if (m_unpaced > 0)
        --m_unpaced;
    else
        m_backOff = m_backOff * 3 / 4;
    const int expected = objects > 1 && m_unpaced == 0 ? static_cast<int>(m_peak) : 0;
    m_goal = {expected, now + expected * waitPerObject};
}

} // namespace ringmaster
