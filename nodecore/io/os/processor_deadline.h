// SPDX-License-Identifier: GPL-3.0-or-later
// A limit on the processor time of one thread. Unlike a limit on real time, it lets the same work pass on a
// busy machine. Use it on the thread that has made it.
#pragma once

#include <QDeadlineTimer>

#include <chrono>
#include <ctime>

namespace ringmaster {

class ProcessorDeadline {
public:
    explicit ProcessorDeadline(std::chrono::milliseconds limit)
        : m_earliest(limit)
        , m_end(usedTime() + limit)
    {}

    // Asks the kernel only after as much real time has passed.
    bool hasExpired() const { return m_earliest.hasExpired() && usedTime() >= m_end; }

private:
    static std::chrono::nanoseconds usedTime()
    {
        timespec used{};
        ::clock_gettime(CLOCK_THREAD_CPUTIME_ID, &used);
        return std::chrono::seconds(used.tv_sec) + std::chrono::nanoseconds(used.tv_nsec);
    }

    QDeadlineTimer m_earliest;
    std::chrono::nanoseconds m_end;
};

} // namespace ringmaster
