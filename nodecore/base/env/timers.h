// SPDX-License-Identifier: GPL-3.0-or-later
// Timers without a clock or thread of their own: the owner passes the time in.
//
// The owner calls runDue(now) when time has passed, and asks nextDue() when to call again. Not thread-safe.
// Callbacks run inside runDue, sorted by due time, then by the order in which they were started. They may
// start and cancel timers.
#pragma once

#include "nodecore/base/types.h"

#include <QHash>

#include <functional>
#include <map>
#include <optional>

namespace ringmaster {

using TimerId = StrongId<struct TimerIdTag>; // 0: no timer

class Timers {
public:
    Timers() = default;
    Q_DISABLE_COPY_MOVE(Timers)
    ~Timers() = default;

    TimerId startAt(MonoTime due, std::function<void()> callback);
    // Ignores unknown timers and those that have already run.
    void cancel(TimerId id);

    // Runs every timer that is due now. Timers started meanwhile run at the earliest in the next call, so a
    // callback that restarts itself cannot loop forever.
    void runDue(MonoTime now);
    std::optional<MonoTime> nextDue() const;
    // Returns the last time, up to `now`, at which a timer was overdue by stallLimit or more, because the
    // process was suspended or busy.
    MonoTime lastStall(MonoTime now) const;
    static constexpr Duration stallLimit = std::chrono::milliseconds(500);
    // The same for hangLimit: a stall that may have outlasted the patience of a client.
    MonoTime lastHang(MonoTime now) const;
    static constexpr Duration hangLimit = std::chrono::milliseconds(750);

private:
    struct Order {
        MonoTime due;
        TimerId id;
        friend auto operator<=>(const Order&, const Order&) = default;
    };
    using Queue = std::map<Order, std::function<void()>>;
    Queue m_queue;
    QHash<TimerId, Queue::iterator> m_byId;
    quint64 m_lastId = 0;
    MonoTime m_lastStall;
    MonoTime m_lastHang;
};

} // namespace ringmaster
