// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/os/wait_watch.h"

#include <sys/resource.h>

namespace ringmaster {

namespace {

long sleepsOfThisThread()
{
    rusage usage{};
    ::getrusage(RUSAGE_THREAD, &usage);
    return usage.ru_nvcsw;
}

} // namespace

WaitWatch::WaitWatch()
    : m_sleeps(sleepsOfThisThread())
    , m_began(std::chrono::steady_clock::now())
{}

std::chrono::microseconds WaitWatch::waited() const
{
    using std::chrono::microseconds;
    constexpr microseconds shortestSleep{40}; // saves most calls a second question to the system
    const auto took = std::chrono::duration_cast<microseconds>(std::chrono::steady_clock::now() - m_began);
    return took >= shortestSleep && sleepsOfThisThread() != m_sleeps ? took : microseconds::zero();
}

} // namespace ringmaster
