// SPDX-License-Identifier: GPL-3.0-or-later
// Limits bytes per second with a token bucket. The bucket may be overdrawn: a message of any size may pass,
// and delays the messages after it. A plain value; time is passed in.
#pragma once

#include "nodecore/base/types.h"

#include <algorithm>

namespace ringmaster {

class BandwidthLimit {
public:
    // 0: no limit.
    explicit BandwidthLimit(qint64 bytesPerSecond = 0)
        : m_bytesPerSecond(bytesPerSecond)
    {}

    void spend(qint64 bytes, MonoTime now)
    {
        if (m_bytesPerSecond > 0)
            m_paidAt = std::max(m_paidAt, MonoTime{now.sinceStart - burst}) + timeFor(bytes);
    }
    // `bytes`, but at most what the limit allows in one second.
    qint64 atMost(qint64 bytes) const
    {
        return m_bytesPerSecond > 0 ? std::min(bytes, m_bytesPerSecond) : bytes;
    }
    // How long to wait before the next message may pass.
    Duration wait(MonoTime now) const { return std::max(m_paidAt - now, Duration{0}); }

private:
    // Unused bandwidth can be saved for this long.
    static constexpr Duration burst = std::chrono::milliseconds(100);

    Duration timeFor(qint64 bytes) const
    {
        const double seconds = static_cast<double>(bytes) / static_cast<double>(m_bytesPerSecond);
        return std::chrono::duration_cast<Duration>(std::chrono::duration<double>(seconds));
    }

    qint64 m_bytesPerSecond = 0;
    MonoTime m_paidAt{}; // when the limit has caught up with everything spent
};

} // namespace ringmaster
