// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/eventloop/event_dispatcher.h"

#include "nodecore/io/os/wakeups.h"

#include <QCoreApplication>

#include <unistd.h>

namespace ringmaster {

using std::chrono::milliseconds;

void EventDispatcher::installOnMainThread()
{
    const std::shared_ptr<Poller> poller = Poller::create();
    const std::shared_ptr<Poller> forNotifiers = Poller::create();
    const int flag = poller && forNotifiers ? openWakeupFlag() : -1;
    if (flag < 0)
        return;
    std::unique_ptr<EventDispatcher> made(new EventDispatcher(poller, forNotifiers, flag));
    if (!poller->watch(flag, {.reading = true}, *made) ||
        !poller->watch(made->m_notifiers.descriptor(), {.reading = true}, made->m_notifiers))
        return;
    poller->shareOnThisThread();
    QCoreApplication::setEventDispatcher(made.release());
}

EventDispatcher::EventDispatcher(std::shared_ptr<Poller> poller, std::shared_ptr<Poller> forNotifiers,
                                 int wakeupFlag)
    : m_poller(std::move(poller))
    , m_wakeupFlag(wakeupFlag)
    , m_notifiers(std::move(forNotifiers))
{}

EventDispatcher::~EventDispatcher()
{
    (void)m_poller->watch(m_notifiers.descriptor(), {}, m_notifiers);
    (void)m_poller->watch(m_wakeupFlag, {}, *this);
    ::close(m_wakeupFlag);
}

bool EventDispatcher::processEvents(QEventLoop::ProcessEventsFlags flags)
{
    Q_ASSERT(!flags.testFlag(QEventLoop::ExcludeSocketNotifiers));
    Q_EMIT awake();
    // Qt queues an event before it calls wakeUp(). So either sendPostedEvents() sends the event, or wakeUp()
    // sets Woken afterwards.
    m_state = State::Running;
    QCoreApplication::sendPostedEvents();
    const bool mayWait =
        flags.testFlag(QEventLoop::WaitForMoreEvents) && m_state == State::Running && !m_isInterrupted;
    if (mayWait)
        Q_EMIT aboutToBlock();
    if (m_isInterrupted.exchange(false))
        return false;
    const bool waits = mayWait && change(State::Running, State::Asleep);
    m_poller->collect(waits ? m_timers.timeToNext() : milliseconds(0));
    change(State::Asleep, State::Running);
    const bool hadSockets = m_poller->report();
    return m_timers.fireDue() || hadSockets;
}

void EventDispatcher::wakeUp()
{
    if (m_state.exchange(State::Woken) == State::Asleep)
        raiseWakeupFlag(m_wakeupFlag);
}

void EventDispatcher::interrupt()
{
    m_isInterrupted = true;
    wakeUp();
}

void EventDispatcher::readable()
{
    takeWakeupFlag(m_wakeupFlag);
}

void EventDispatcher::registerTimer(int id, qint64 intervalMs, Qt::TimerType type, QObject* object)
{
    m_timers.add(id, milliseconds(intervalMs), type, object);
}

int EventDispatcher::remainingTime(int id)
{
    return static_cast<int>(m_timers.timeLeft(id).value_or(milliseconds(-1)).count());
}

} // namespace ringmaster
