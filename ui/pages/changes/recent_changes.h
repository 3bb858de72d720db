// SPDX-License-Identifier: GPL-3.0-or-later
// The latest writes of a change feed, bounded in number and bytes. A plain value.
//
// A watch that catches up gets one node's log after the other, so the order of arrival says nothing. The logs
// are merged by time, only for display.
#pragma once

#include "nodecore/client/watch/write_filter.h"

#include <QSet>

#include <deque>

namespace ringmaster {

struct RecentChange : WatchedWrite {
    qint64 loggedMs = 0; // the time of the write, unless its place in a node's log contradicts that
};

class RecentChanges {
public:
    static constexpr size_t mostChanges = 500;
    static constexpr qsizetype mostBytes = 32 * 1024 * 1024;

    static QByteArray idOf(const WatchedWrite& write) { return write.version.dot.toUtf8() + ' ' + write.key; }

    // Ignores a write that it has, and drops the oldest ones to make room. node: whose log has it.
    void add(const WatchedWrite& write, const QString& node, qint64 nowMs);
    void keepOnly(const QByteArray& prefix);
    const std::deque<RecentChange>& latestFirst() const { return m_writes; }
    qint64 addedCount() const { return m_added; }
    // Both return null if there is none. Valid until the next add().
    const WatchedWrite* find(const QByteArray& id) const;
    const WatchedWrite* earlierChangeOfKey(const WatchedWrite& write) const;

private:
    std::deque<RecentChange> m_writes;
    QHash<QString, qint64> m_reachedMs; // by node
    QSet<QByteArray> m_ids;
    qsizetype m_bytes = 0;
    qint64 m_added = 0;
};

} // namespace ringmaster
