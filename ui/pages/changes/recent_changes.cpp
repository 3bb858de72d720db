// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/changes/recent_changes.h"

#include <algorithm>

namespace ringmaster {

void RecentChanges::add(const WatchedWrite& write, const QString& node, qint64 nowMs)
{
    if (m_ids.contains(idOf(write)))
        return;
    m_ids.insert(idOf(write));
    // A clock that is ahead must not push out all other writes, and one that is behind must not lose its own.
    constexpr qint64 mostLateMs = 2000;
    qint64& reachedMs = m_reachedMs[node];
    const qint64 writtenMs = std::min(write.version.writtenMs, nowMs);
    const qint64 loggedMs = writtenMs < reachedMs - mostLateMs ? reachedMs : writtenMs;
    reachedMs = std::max(reachedMs, loggedMs);
    const auto isLater = [&](const RecentChange& other) {
        return other.loggedMs > loggedMs || (other.loggedMs == loggedMs && write.isSuperseded);
    };
    m_writes.insert(std::ranges::partition_point(m_writes, isLater), {write, loggedMs});
    m_bytes += write.version.value.size();
    ++m_added;
    while (m_writes.size() > mostChanges || (m_bytes > mostBytes && m_writes.size() > 1)) {
        m_ids.remove(idOf(m_writes.back()));
        m_bytes -= m_writes.back().version.value.size();
        m_writes.pop_back();
    }
}

void RecentChanges::keepOnly(const QByteArray& prefix)
{
    std::erase_if(m_writes, [&](const RecentChange& write) { return !write.key.startsWith(prefix); });
    m_added = std::ssize(m_writes);
    m_ids.clear();
    m_bytes = 0;
    for (const RecentChange& write : m_writes) {
        m_ids.insert(idOf(write));
        m_bytes += write.version.value.size();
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
