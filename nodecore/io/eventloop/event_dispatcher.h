// SPDX-License-Identifier: GPL-3.0-or-later
// An event loop that waits in the thread's Poller, for a thread that wakes up thousands of times a second.
//
// In each turn, Qt's own dispatcher passes all its descriptors to poll(2), and the Poller then asks the
// kernel again. Each posted event also costs a write, a read and often another turn. Here a turn is one
// system call, and a posted event costs system calls only if the thread sleeps.
//
// A turn has the same order as in Qt: awake(), posted events, aboutToBlock(), the wait, sockets, timers.
// These things differ; see also ObjectTimers and SocketNotifiers:
// - QEventLoop::ExcludeSocketNotifiers is not supported.
// - Between two turns, wakeUp() has no effect, and interrupt() ends the next turn after its posted events.
//
// Any thread may call wakeUp() and interrupt().
#pragma once

#include "nodecore/io/eventloop/object_timers.h"
#include "nodecore/io/eventloop/socket_notifiers.h"

#include <atomic>

namespace ringmaster {

class EventDispatcher final : public QAbstractEventDispatcher, private Poller::Watcher {
public:
    // Call this on the main thread, before QCoreApplication is created. If the process has no free
    // descriptors, it changes nothing, and Qt uses its own dispatcher.
    static void installOnMainThread();
    ~EventDispatcher() override;

    bool processEvents(QEventLoop::ProcessEventsFlags flags) override;
    void wakeUp() override;
    void interrupt() override;

    void registerSocketNotifier(QSocketNotifier* notifier) override { m_notifiers.add(notifier); }
    void unregisterSocketNotifier(QSocketNotifier* notifier) override { m_notifiers.remove(notifier); }

    void registerTimer(int id, qint64 intervalMs, Qt::TimerType type, QObject* object) override;
    bool unregisterTimer(int id) override { return m_timers.remove(id); }
    bool unregisterTimers(QObject* object) override { return m_timers.removeAllOf(object); }
    QList<TimerInfo> registeredTimers(QObject* object) const override { return m_timers.allOf(object); }
    int remainingTime(int id) override;

private:
    enum class State {
        Running,
        Woken,  // an event may have been posted that this turn has not sent, so it must not wait
        Asleep, // only m_wakeupFlag ends the wait
    };

    EventDispatcher(std::shared_ptr<Poller> poller, std::shared_ptr<Poller> forNotifiers, int wakeupFlag);
    bool change(State from, State to) { return m_state.compare_exchange_strong(from, to); }
    // Called when m_wakeupFlag is raised.
    void readable() override;
    void writable() override {}

    const std::shared_ptr<Poller> m_poller;
    const int m_wakeupFlag;
    SocketNotifiers m_notifiers;
    ObjectTimers m_timers;
    std::atomic<State> m_state = State::Running;
    std::atomic<bool> m_isInterrupted = false;
};

} // namespace ringmaster
