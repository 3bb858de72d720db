// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/eventloop/object_timers.h"

#include <QCoreApplication>

#include <algorithm>

namespace ringmaster {

namespace {

MonoTime steadyNow()
{
    return MonoTime{std::chrono::steady_clock::now().time_since_epoch()};
}

std::chrono::milliseconds timeUntil(MonoTime due)
{
    return std::chrono::ceil<std::chrono::milliseconds>(std::max(due - steadyNow(), Duration{0}));
}

} // namespace

void ObjectTimers::add(int id, std::chrono::milliseconds interval, Qt::TimerType type, QObject* object)
{
    const MonoTime due = steadyNow() + interval;
    enqueue(id,
            m_byId[id] = {.object = object, .interval = interval, .type = type, .due = due, .queued = {}});
}

void ObjectTimers::enqueue(int id, Timer& timer)
{
    timer.queued = m_queue.startAt(timer.due, [this, id] { fire(id); });
}

bool ObjectTimers::remove(int id)
{
    const auto removed = m_byId.extract(id);
    if (removed)
        m_queue.cancel(removed.mapped().queued);
    return !removed.empty();
}

bool ObjectTimers::removeAllOf(const QObject* object)
{
    const QList<QAbstractEventDispatcher::TimerInfo> timers = allOf(object);
    for (const QAbstractEventDispatcher::TimerInfo& timer : timers)
        remove(timer.timerId);
    return !timers.isEmpty();
}

QList<QAbstractEventDispatcher::TimerInfo> ObjectTimers::allOf(const QObject* object) const
{
    QList<QAbstractEventDispatcher::TimerInfo> found;
    for (const auto& [id, timer] : m_byId) {
        if (timer.object == object)
            found.emplaceBack(id, static_cast<int>(timer.interval.count()), timer.type);
    }
    return found;
}

std::optional<std::chrono::milliseconds> ObjectTimers::timeLeft(int id) const
{
    const auto found = m_byId.find(id);
    return found == m_byId.end() ? std::nullopt : std::optional(timeUntil(found->second.due));
}

std::optional<std::chrono::milliseconds> ObjectTimers::timeToNext() const
{
    const std::optional<MonoTime> due = m_queue.nextDue();
    return due ? std::optional(timeUntil(*due)) : std::nullopt;
}

bool ObjectTimers::fireDue()
{
    const MonoTime now = steadyNow();
    const std::optional<MonoTime> due = m_queue.nextDue();
    if (!due || *due > now)
        return false;
    m_queue.runDue(now);
    return true;
}

// The timer is not queued during its event, so a nested event loop cannot fire it again.
void ObjectTimers::fire(int id)
{
    Timer& timer = m_byId.at(id);
    const TimerId fired = timer.queued;
    const MonoTime now = steadyNow();
    timer.due = (timer.due + timer.interval > now ? timer.due : now) + timer.interval;
    QTimerEvent event(id);
    QCoreApplication::sendEvent(timer.object, &event);
    // The event may have removed the timer, and Qt may have given its id to another one.
    if (const auto found = m_byId.find(id); found != m_byId.end() && found->second.queued == fired)
        enqueue(id, found->second);
}

} // namespace ringmaster
