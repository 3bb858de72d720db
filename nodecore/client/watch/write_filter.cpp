// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/watch/write_filter.h"

namespace ringmaster {

namespace {

constexpr qsizetype bytesPerEntry = 96; // in addition to its name

// The time tells two writes apart even if a restored node has given them the same dot.
QByteArray nameOfWrite(const QByteArray& key, const ClientSibling& version)
{
    return 'w' + version.dot.toUtf8() + '@' + QByteArray::number(version.writtenMs) + ' ' + key;
}

QByteArray nameOfCounter(const QByteArray& key, const QString& actor)
{
    return 'c' + actor.toUtf8() + ' ' + key;
}

} // namespace

quint64 WriteFilter::recall(const QByteArray& name) const
{
    const quint64 recent = m_recent.value(name);
    return recent > 0 ? recent : m_older.value(name);
}

void WriteFilter::remember(const QByteArray& name, quint64 number)
{
    if (m_recentBytes >= m_mostBytes / 2) {
        m_older = std::exchange(m_recent, {});
        m_recentBytes = 0;
    }
    const qsizetype before = m_recent.size();
    m_recent.insert(name, number);
    m_recentBytes += (m_recent.size() - before) * (name.size() + bytesPerEntry);
}

QList<WatchedWrite> WriteFilter::newWritesIn(const ClientKeyChange& change)
{
    QList<WatchedWrite> writes;
    for (const ClientSibling& version : change.siblings) {
        const QByteArray name = nameOfWrite(change.key, version);
        if (recall(name) == 0) {
            const quint64 seen = recall(nameOfCounter(change.key, version.dot.section(u':', 0, 0)));
            const bool isSuperseded = seen > 0 && version.dot.section(u':', 1).toULongLong() <= seen;
            // A node lists the newest first.
            writes.prepend({.key = change.key,
                            .version = version,
                            .isSuperseded = isSuperseded,
                            .isExpiry = change.expiries.contains(version.dot)});
        }
        remember(name, 1);
    }
    // Only now, because a version's clock also covers the older siblings of its own actor.
    for (const WatchedWrite& write : std::as_const(writes)) {
        for (const auto& [actor, counter] : write.version.clock) {
            const QByteArray name = nameOfCounter(change.key, actor);
            remember(name, std::max(counter, recall(name)));
        }
    }
    return writes;
}

} // namespace ringmaster
