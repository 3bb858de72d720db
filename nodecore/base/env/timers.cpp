// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/base/env/timers.h"

namespace ringmaster {

TimerId Timers::startAt(MonoTime due, std::function<void()> callback)
{
    const TimerId id{++m_lastId};
    m_byId.insert(id, m_queue.emplace(Order{due, id}, std::move(callback)).first);
    return id;
}

void Timers::cancel(TimerId id)
{
    const auto found = m_byId.constFind(id);
    if (found == m_byId.cend())
        return;
    const Queue::iterator timer = *found;
    m_byId.erase(found);
    m_queue.erase(timer);
}

MonoTime Timers::lastStall(MonoTime now) const
{
    return !m_queue.empty() && now - m_queue.begin()->first.due >= stallLimit ? now : m_lastStall;
}

MonoTime Timers::lastHang(MonoTime now) const
{
    return !m_queue.empty() && now - m_queue.begin()->first.due >= hangLimit ? now : m_lastHang;
}

void Timers::runDue(MonoTime now)
{
    m_lastHang = lastHang(now);
    m_lastStall = lastStall(now);
    const quint64 lastBefore = m_lastId;
    auto next = m_queue.begin();
    while (next != m_queue.end() && next->first.due <= now) {
        if (next->first.id.value > lastBefore) {
            ++next;
            continue;
        }
        const std::function<void()> callback = std::move(next->second);
        m_byId.remove(next->first.id);
        m_queue.erase(next);
        callback();
        next = m_queue.begin();
    }
}

std::optional<MonoTime> Timers::nextDue() const
{
    if (m_queue.empty())
        return std::nullopt;
    return m_queue.begin()->first.due;
}

} // namespace ringmaster
