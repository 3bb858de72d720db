// SPDX-License-Identifier: GPL-3.0-or-later
// Wakes the event loop when the earliest of a node's timers is due. On the node's thread.
#pragma once

#include "nodecore/base/env/clock.h"

#include <QTimer>

#include <algorithm>
#include <functional>
#include <optional>
#include <utility>

namespace ringmaster {

class DueTimer {
public:
    // clock must outlive the timer. `wake` may be called early; the owner then arms the timer again.
    DueTimer(const Clock& clock, std::function<void()> wake)
        : m_clock(clock)
    {
        m_timer.setSingleShot(true);
        m_timer.setTimerType(Qt::PreciseTimer);
        QObject::connect(&m_timer, &QTimer::timeout, &m_timer, [this, wake = std::move(wake)] {
            m_armedFor.reset();
            wake();
        });
    }

    // Does nothing if the timer is armed for this time or an earlier one.
    void armFor(std::optional<MonoTime> due)
    {
        if (!due || (m_armedFor && *m_armedFor <= *due))
            return;
        const Duration left = std::max(*due - m_clock.now(), Duration{0});
        m_armedFor = due;
        m_timer.start(std::chrono::ceil<std::chrono::milliseconds>(left));
    }

private:
    const Clock& m_clock;
    QTimer m_timer;
    std::optional<MonoTime> m_armedFor;
};

} // namespace ringmaster
