// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringnode/systemd/long_step.h"

#include "app/ringnode/systemd/service_notifier.h"

#include <condition_variable>
#include <ctime>

namespace ringmaster::cli {

namespace {

using std::chrono::nanoseconds;

// Less processor time than this is an error of measurement.
constexpr std::chrono::microseconds leastProgress{500};

nanoseconds processorTime(clockid_t clock)
{
    timespec time{};
    ::clock_gettime(clock, &time);
    return std::chrono::seconds(time.tv_sec) + nanoseconds(time.tv_nsec);
}

nanoseconds timeOfOtherThreads()
{
    const nanoseconds own = processorTime(CLOCK_THREAD_CPUTIME_ID);
    return processorTime(CLOCK_PROCESS_CPUTIME_ID) - own;
}

void extendWhileBusy(std::stop_token stop, std::chrono::milliseconds interval)
{
    std::mutex mutex;
    std::unique_lock lock(mutex);
    std::condition_variable_any stopped;
    nanoseconds before = timeOfOtherThreads();
    while (!stopped.wait_for(lock, stop, interval, [&stop] { return stop.stop_requested(); })) {
        const nanoseconds now = timeOfOtherThreads();
        if (now - std::exchange(before, now) >= leastProgress)
            notifySystemd("EXTEND_TIMEOUT_USEC=60000000\nWATCHDOG=1");
    }
}

} // namespace

LongStep::LongStep(const QString& description, std::chrono::milliseconds interval)
{
    if (!isRunBySystemd())
        return;
    notifySystemd("STATUS=" + description.toUtf8());
    m_thread = std::jthread(extendWhileBusy, interval);
}

LongStep::~LongStep()
{
    if (m_thread.joinable())
        notifySystemd("STATUS=");
}

} // namespace ringmaster::cli
