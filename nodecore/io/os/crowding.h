// SPDX-License-Identifier: GPL-3.0-or-later
// Measures how scarce the processors are for the thread that makes and uses this object.
#pragma once

#include <QFile>

#include <chrono>

namespace ringmaster {

class Crowding {
public:
    using Time = std::chrono::steady_clock::time_point;
    static constexpr std::chrono::milliseconds readEvery{50};

    // path: a file that begins with two counts of nanoseconds, on a processor and in the queue for one.
    explicit Crowding(const QString& path = QStringLiteral("/proc/thread-self/schedstat"));

    // Returns the time that the thread has recently queued for a processor, divided by the time that it ran.
    // Returns 0 if the system does not tell.
    double at(Time now);

private:
    struct Times {
        double ran = 0;
        double queued = 0;
    };

    void read(Time now);

    QFile m_file;
    Time m_lastRead;
    Times m_total;
    Times m_recent;
};

} // namespace ringmaster
