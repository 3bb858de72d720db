// SPDX-License-Identifier: GPL-3.0-or-later
// Turns the changes of several nodes into the writes that caused them. Each replica reports a write, and
// reports it again with every later change of the key while it survives; its dot shows that it is the same
// one. A counter, a set or a map passes again when a join changes it under the same dot.
//
// The memory is bounded: the filter forgets what it has not met for longest, and then passes such a write a
// second time. It never drops a write that it has not passed. A plain value.
#pragma once

#include "nodecore/client/watch/feed_answer.h"

#include <QHash>

namespace ringmaster {

struct WatchedWrite {
    QByteArray key;
    ClientSibling version; // a value or a tombstone
    // A write that has replaced this one was passed earlier, because it came from a faster node.
    bool isSuperseded = false;
    bool isExpiry = false; // a tombstone for values whose TTL is over; other values of the key stay
};

class WriteFilter {
public:
    explicit WriteFilter(qsizetype mostBytes = 64 * 1024 * 1024)
        : m_mostBytes(mostBytes)
    {}

    // Returns the siblings that have not been passed yet; those of one actor oldest first.
    QList<WatchedWrite> newWritesIn(const ClientKeyChange& change);

private:
    struct Passed {
        quint64 counter = 0; // 0: nothing is remembered
        quint64 writes = 0;  // the largest sum of a clock with this counter
        friend auto operator<=>(const Passed&, const Passed&) = default;
    };
    Passed recall(const QByteArray& name) const;
    void remember(const QByteArray& name, Passed passed);
    bool isSuperseded(const QByteArray& key, const ClientSibling& version) const;

    qsizetype m_mostBytes;
    // Two kinds of entries: for each passed write, 1; for each key and actor, the largest counter that a
    // passed write has seen. When m_recent is full, it replaces m_older.
    QHash<QByteArray, Passed> m_recent;
    QHash<QByteArray, Passed> m_older;
    qsizetype m_recentBytes = 0;
};

} // namespace ringmaster
