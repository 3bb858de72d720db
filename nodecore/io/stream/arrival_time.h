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
        return now - std::exchange(m_lastRead, now) < pause
                   ? now
                   : MonoTime{now.sinceStart - stream.ageOfReceived()};
    }

private:
    MonoTime m_lastRead;
};

} // namespace ringmaster
