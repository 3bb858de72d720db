// SPDX-License-Identifier: GPL-3.0-or-later
// The begins and ends that wait for the webhook. Pure.
//
// A follower cannot know whether the leader has sent an event. So it keeps each for a while, and sends it if
// it takes the lead meanwhile.
#pragma once

#include "nodecore/base/types.h"
#include "nodecore/server/alerts/alert.h"

#include <chrono>
#include <deque>

namespace ringmaster {

class AlertQueue {
public:
    static constexpr qsizetype mostEvents = 200; // beyond it, the oldest are dropped
    static constexpr std::chrono::seconds keptByFollowers{60};

    // Call this in each round, also without events.
    void add(const QList<AlertEvent>& events, MonoTime now, bool leads);
    // Starts the follower's time anew, because the leader may not send now.
    void keep(MonoTime now);
    // The events that this node must send, the oldest first.
    const QList<AlertEvent>& due() const { return m_due; }
    void remove(const QList<AlertEvent>& delivered);

private:
    QList<AlertEvent> m_due;
    std::deque<std::pair<MonoTime, AlertEvent>> m_ofLeader;
};

} // namespace ringmaster
