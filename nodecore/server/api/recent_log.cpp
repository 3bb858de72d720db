// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/recent_log.h"

#include <algorithm>

namespace ringmaster {

void RecentLog::append(Line line)
{
    // left() frees the memory of the rest; truncate() would keep it.
    if (line.text.size() > maxLineLength)
        line.text = line.text.left(maxLineLength - 1) + u'…';
    const std::scoped_lock lock(m_mutex);
    if (m_lines.size() == maxLines)
        m_lines.pop_front();
    m_lines.push_back(std::move(line));
    ++m_written;
}

RecentLog::Page RecentLog::linesAfter(Cursor cursor) const
{
    const std::scoped_lock lock(m_mutex);
    const quint64 unread = m_written - (cursor.run == m_run ? std::min(cursor.linesRead, m_written) : 0);
    const quint64 kept = std::min<quint64>(unread, m_lines.size());
    return {.lines = {m_lines.end() - static_cast<std::ptrdiff_t>(kept), m_lines.end()},
            .dropped = unread - kept,
            .next = {m_run, m_written}};
}

} // namespace ringmaster
