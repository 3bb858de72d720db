// SPDX-License-Identifier: GPL-3.0-or-later
// Tells a load that is worth putting off merges from a trickle, such as a heartbeat. Time is passed in.
#pragma once

#include <QtGlobal>

#include <chrono>

namespace ringmaster {

class LoadGauge {
public:
    using Time = std::chrono::steady_clock::time_point;

    // So many bytes within one window make the load heavy for the length of another.
    static constexpr qsizetype heavyBytes = qsizetype{32} << 10;
    static constexpr std::chrono::milliseconds window{500};

    void add(qsizetype bytes, Time now)
    {
        if (now >= m_windowEnds) {
            m_windowEnds = now + window;
            m_bytes = 0;
        }
        m_bytes += bytes;
        if (m_bytes >= heavyBytes)
            assumeHeavy(now);
    }
    void assumeHeavy(Time now) { m_heavyUntil = now + window; }
    bool isHeavy(Time now) const { return now < m_heavyUntil; }

private:
    qsizetype m_bytes = 0;
    Time m_windowEnds;
    Time m_heavyUntil;
};

} // namespace ringmaster
