// SPDX-License-Identifier: GPL-3.0-or-later
// When a failed request of a long job is made again. Pure, except for the clock.
#pragma once

#include <QElapsedTimer>

#include <algorithm>
#include <chrono>

namespace ringmaster {

// Outlasts the restart of a node, and the time in which the others notice a death.
inline constexpr std::chrono::seconds usualPatience{30};

// Follows the failures of one request.
class Backoff {
public:
    // Counts a failure, and returns the pause before the next attempt.
    std::chrono::milliseconds afterFailure()
    {
        constexpr std::chrono::milliseconds firstPause{50};
        constexpr int mostDoublings = 5; // 1.6 s
        if (m_failures == 0)
            m_sinceFirst.start();
        return firstPause * (1 << std::min(m_failures++, mostDoublings));
    }
    int failures() const { return m_failures; }
    // The patience counts from the first failure.
    bool hasOutlasted(std::chrono::milliseconds patience) const
    {
        return m_failures > 0 && m_sinceFirst.elapsed() >= patience.count();
    }

private:
    QElapsedTimer m_sinceFirst;
    int m_failures = 0;
};

} // namespace ringmaster
