// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/changes/recent_changes.h"

#include <algorithm>

namespace ringmaster {

void RecentChanges::add(const WatchedWrite& write)
{
    if (m_ids.contains(idOf(write)))
        return;
    m_ids.insert(idOf(write));
    m_writes.push_front(write);
    m_bytes += write.version.value.size();
    ++m_added;
    while (m_writes.size() > mostChanges || (m_bytes > mostBytes && m_writes.size() > 1)) {
        m_ids.remove(idOf(m_writes.back()));
        m_bytes -= m_writes.back().version.value.size();
        m_writes.pop_back();
    }
}

const WatchedWrite* RecentChanges::find(const QByteArray& id) const
{
    const auto found = std::ranges::find(m_writes, id, idOf);
    return found == m_writes.end() ? nullptr : &*found;
}

const WatchedWrite* RecentChanges::earlierChangeOfKey(const WatchedWrite& write) const
{
    const auto own = std::ranges::find(m_writes, idOf(write), idOf);
    if (own == m_writes.end())
        return nullptr;
    const auto found = std::ranges::find(own + 1, m_writes.end(), write.key, &WatchedWrite::key);
    return found == m_writes.end() ? nullptr : &*found;
}

} // namespace ringmaster
