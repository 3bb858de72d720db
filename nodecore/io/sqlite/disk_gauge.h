// SPDX-License-Identifier: GPL-3.0-or-later
// Decides whether single records are worth a hand-over to another thread. It is a leaky bucket: each read
// adds the time that it has waited, and takes out the cost of a hand-over.
#pragma once

#include <algorithm>
#include <chrono>

namespace ringmaster {

class DiskGauge {
public:
    using Wait = std::chrono::microseconds;
    static constexpr Wait handOver{30};
    // The disk is slow from a full bucket until an empty one.
    static constexpr Wait capacity{3000};
    // One wait alone does not fill it: the thread may have waited for a lock whose holder lost the processor.
    static constexpr Wait mostOfOneRead{1200};

    void add(Wait waited)
    {
        m_level = std::clamp(m_level + std::min(waited, mostOfOneRead) - handOver, Wait::zero(), capacity);
        m_isSlow = m_isSlow ? m_level > Wait::zero() : m_level == capacity;
    }
    bool isSlow() const { return m_isSlow; }
    bool mayBeSlow() const { return m_level > Wait::zero(); }

private:
    Wait m_level{0};
    bool m_isSlow = false;
};

} // namespace ringmaster
