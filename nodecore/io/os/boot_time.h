// SPDX-License-Identifier: GPL-3.0-or-later
// A monotonic clock that also counts while the machine is suspended. All processes share it.
#pragma once

#include <chrono>
#include <ctime>

namespace ringmaster {

using BootTime = std::chrono::milliseconds; // since the machine has started

inline BootTime bootTimeNow()
{
    timespec now{};
    ::clock_gettime(CLOCK_BOOTTIME, &now);
    return std::chrono::floor<BootTime>(std::chrono::seconds(now.tv_sec) +
                                        std::chrono::nanoseconds(now.tv_nsec));
}

} // namespace ringmaster
