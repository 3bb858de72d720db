// SPDX-License-Identifier: GPL-3.0-or-later
// One timer for many requests that nearly always end before their deadlines. Such a request starts and
// cancels no timer of its own.
//
// Single-threaded.
#pragma once

#include "nodecore/base/env/timers.h"

namespace ringmaster {

class SharedDeadline {
public:
    // expire: ends the overdue requests, and calls watch() for all others. It runs at most once in a
    // millisecond.
    SharedDeadline(Timers& timers, std::function<void()> expire)
        : m_timers(timers)
        , m_expire(std::move(expire))
    {}
    Q_DISABLE_COPY_MOVE(SharedDeadline)

    void watch(MonoTime deadline)
    {
        const MonoTime due = std::max(deadline, m_notBefore);
        if (m_due && *m_due <= due)
            return;
        m_due = due;
        m_timers.cancel(m_timer);
        m_timer = m_timers.startAt(due, [this, due] {
            m_due.reset();
            m_notBefore = due + std::chrono::milliseconds(1);
            m_expire();
        });
    }

private:
    Timers& m_timers;
    const std::function<void()> m_expire;
    std::optional<MonoTime> m_due;
    MonoTime m_notBefore;
    TimerId m_timer;
};

} // namespace ringmaster
