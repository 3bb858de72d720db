// SPDX-License-Identifier: GPL-3.0-or-later
// Measures whether a call has slept, as in a read of the disk. Time alone cannot tell: a thread also loses
// time while others have the processor, or while it copies a large value.
#pragma once

#include <chrono>

namespace ringmaster {

// Used by the thread that makes it.
class WaitWatch {
public:
    WaitWatch();

    // Returns the time since the construction if the thread has slept in it, and otherwise zero.
    std::chrono::microseconds waited() const;

private:
    long m_sleeps;
    std::chrono::steady_clock::time_point m_began;
};

} // namespace ringmaster
