// SPDX-License-Identifier: GPL-3.0-or-later
// The work that a background task has found due.
#pragma once

#include "nodecore/base/types.h"

#include <algorithm>
#include <utility>

namespace ringmaster {

struct Backlog {
    quint64 items = 0;
    Duration overdue{0}; // how long the oldest item had been due when it was found
};

// Measures the backlog of a task that passes over its items again and again.
class BacklogMeter {
public:
    void found(Duration overdue)
    {
        ++m_running.items;
        m_running.overdue = std::max(m_running.overdue, overdue);
    }
    void endPass() { m_ended = std::exchange(m_running, {}); }

    // What the last pass has found, or the running one if that is more already.
    Backlog backlog() const
    {
        return {std::max(m_ended.items, m_running.items), std::max(m_ended.overdue, m_running.overdue)};
    }

private:
    Backlog m_ended;
    Backlog m_running;
};

} // namespace ringmaster
