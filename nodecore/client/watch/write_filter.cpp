// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/watch/write_filter.h"

#include "nodecore/engine/version/checksum.h"

namespace ringmaster {

namespace {

constexpr qsizetype bytesPerEntry = 96; // in addition to its name

quint64 writesInClock(const ClientSibling& version)
{
    quint64 writes = 0;
    for (const auto& [actor, counter] : version.clock)
        writes += counter;
    return writes;
}

// The time tells two writes apart even if a restored node has given them the same dot.
QByteArray nameOfWrite(const QByteArray& key, const ClientSibling& version)
{
    QByteArray name = 'w' + version.dot.toUtf8() + '@' + QByteArray::number(version.writtenMs);
    if (version.crdtType())
        name += '#' + QByteArray::number(checksumOf(version.value, writesInClock(version)), 16);
    return name + ' ' + key;
}

QByteArray nameOfCounter(const QByteArray& key, const QString& actor)
{
    return 'c' + actor.toUtf8() + ' ' + key;
}

} // namespace

WriteFilter::Passed WriteFilter::recall(const QByteArray& name) const
{
    const Passed recent = m_recent.value(name);
    return recent.counter > 0 ? recent : m_older.value(name);
}

void WriteFilter::remember(const QByteArray& name, Passed passed)
{
    if (m_recentBytes >= m_mostBytes / 2) {
        m_older = std::exchange(m_recent, {});
        m_recentBytes = 0;
    }
    const qsizetype before = m_recent.size();
    m_recent.insert(name, passed);
    m_recentBytes += (m_recent.size() - before) * (name.size() + bytesPerEntry);
}

bool WriteFilter::isSuperseded(const QByteArray& key, const ClientSibling& version) const
{
    // The passed writes cover each part of a new join, but none of them has seen as much as the join.
    if (version.crdtType())
        return std::ranges::all_of(version.clock, [&, writes = writesInClock(version)](const auto& entry) {
            return Passed{entry.second, writes} < recall(nameOfCounter(key, entry.first));
        });
    const quint64 seen = recall(nameOfCounter(key, version.dot.section(u':', 0, 0))).counter;
    return seen > 0 && version.dot.section(u':', 1).toULongLong() <= seen;
}

QList<WatchedWrite> WriteFilter::newWritesIn(const ClientKeyChange& change)
{
    QList<WatchedWrite> writes;
    for (const ClientSibling& version : change.siblings) {
        const QByteArray name = nameOfWrite(change.key, version);
        if (recall(name).counter == 0) {
            // A node lists the newest first.
            writes.prepend({.key = change.key,
                            .version = version,
                            .isSuperseded = isSuperseded(change.key, version),
                            .isExpiry = change.expiries.contains(version.dot)});
        }
        remember(name, {.counter = 1});
    }
    // Only now, because a version's clock also covers the older siblings of its own actor.
    for (const WatchedWrite& write : std::as_const(writes)) {
        const quint64 seen = writesInClock(write.version);
        for (const auto& [actor, counter] : write.version.clock) {
            const QByteArray name = nameOfCounter(change.key, actor);
            remember(name, std::max(Passed{counter, seen}, recall(name)));
        }
    }
    return writes;
}

} // namespace ringmaster
