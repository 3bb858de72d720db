// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/alerts/alert_queue.h"

namespace ringmaster {

void AlertQueue::add(const QList<AlertEvent>& events, MonoTime now, bool leads)
{
    while (!m_ofLeader.empty() &&
           (now - m_ofLeader.front().first > keptByFollowers || std::ssize(m_ofLeader) > mostEvents))
        m_ofLeader.pop_front();
    if (leads) {
        for (const auto& [time, event] : m_ofLeader)
            m_due.append(event);
        m_ofLeader.clear();
    }
    for (const AlertEvent& event : events) {
        if (leads || event.alert.isOwn)
            m_due.append(event);
        else
            m_ofLeader.emplace_back(now, event);
    }
    if (m_due.size() > mostEvents)
        m_due = m_due.last(mostEvents);
}

void AlertQueue::keep(MonoTime now)
{
    for (auto& [time, event] : m_ofLeader)
        time = now;
}

void AlertQueue::remove(const QList<AlertEvent>& delivered)
{
    for (const AlertEvent& event : delivered)
        m_due.removeOne(event);
}

} // namespace ringmaster
