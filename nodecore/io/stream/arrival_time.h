// SPDX-License-Identifier: GPL-3.0-or-later
// Tells when a client's bytes have reached this machine. That is long before they are read if the process has
// stood still, and the client may have given its request up since.
#pragma once

#include "nodecore/base/types.h"
#include "nodecore/io/stream/byte_stream.h"

#include <chrono>
#include <utility>

namespace ringmaster {

class ArrivalTime {
public:
    // Call this before each read of the stream. Only after a pause does it cost a system call.
    MonoTime ofNextRead(const ByteStream& stream, MonoTime now)
    {
        constexpr Duration pause = std::chrono::milliseconds(500);
        constexpr Duration backlogLasts = std::chrono::seconds(2); // so that a busy client gets through again
        if (now - std::exchange(m_lastRead, now) >= pause) {
            m_backlogArrivedAt = MonoTime{now.sinceStart - stream.ageOfReceived()};
            m_backlogEndsAt = m_backlogArrivedAt < now ? now + backlogLasts : now;
        }
        return now < m_backlogEndsAt ? m_backlogArrivedAt : now;
    }

    // Call this after a read that has ended between two requests. The kernel dates only the newest bytes, and
    // a client that has given up may have left more than one read takes.
    void afterWholeRequests(const ByteStream& stream)
    {
        if (m_lastRead < m_backlogEndsAt && !stream.hasUnread())
            m_backlogEndsAt = m_lastRead;
    }

private:
    MonoTime m_lastRead;
    MonoTime m_backlogArrivedAt;
    MonoTime m_backlogEndsAt;
};

} // namespace ringmaster
