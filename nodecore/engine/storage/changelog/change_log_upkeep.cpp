// SPDX-License-Identifier: GPL-3.0-or-later
// ChangeLog: keeps the log within its capacity, and deletes entries that belong to no log.
#include "nodecore/engine/storage/changelog/change_log.h"

#include <algorithm>

namespace ringmaster {

// On a full disk, deletes live on the store's reserve. The log may be what has filled the disk, so it gives
// up its older half. A small log may still grow.
quint64 ChangeLog::limitFor(const StoreHealth& storeHealth)
{
    constexpr quint64 leastLimit = 1024 * 1024;
    if (storeHealth.state == StoreHealth::State::Ok && !storeHealth.isNearlyFull)
        m_limitWhileFull.reset();
    else if (!m_limitWhileFull)
        m_limitWhileFull = std::min(m_capacity, std::max(m_latest.bytes() / 2, leastLimit));
    return m_limitWhileFull.value_or(m_capacity);
}

// Only durable entries are trimmed, so that the oldest position never passes the newest one.
bool ChangeLog::exceeds(quint64 limit) const
{
    return m_latest.bytes() > limit && m_latest.oldest.number < m_durable.end.number;
}

void ChangeLog::trim(WriteBatch& batch, quint64 limit, Removal most)
{
    LogMark& oldest = m_latest.oldest;
    const quint64 enough = oldest.offset + most.bytes;
    for (int left = most.entries; left > 0 && oldest.offset < enough && exceeds(limit); --left) {
        const QByteArray name = ChangeEntry::nameOf(oldest.number);
        // An entry that the store cannot read is left behind: the store would refuse the batch that removes
        // it.
        const std::optional<QByteArray> bytes = side(SideTable::Changes, name).value_or(std::nullopt);
        if (bytes)
            batch.remove(SideTable::Changes, name);
        // The next sound entry corrects the offset after a missing or damaged one.
        const auto entry =
            ChangeEntry::decode(bytes.value_or(QByteArray()), m_lineage.logId(), oldest.number);
        oldest = entry ? entry->end() : LogMark{oldest.number + 1, oldest.offset};
    }
    if (oldest.number == m_durable.end.number)
        oldest = m_durable.end;
}

// Each write to a full log trims it, and cannot wait. So the next entries to go are loaded in advance.
void ChangeLog::loadOldest()
{
    constexpr qsizetype bytesAhead = 512 * 1024;
    const int ahead = entriesIn(1024, bytesAhead);
    const quint64 first = std::max(m_loadedUpTo, m_latest.oldest.number);
    if (m_latest.bytes() <= m_capacity / 8 * 7 || first > m_latest.oldest.number + quint64(ahead))
        return;
    m_loadedUpTo = first + quint64(ahead);
    loadEntries(first, ahead, 2 * bytesAhead, [] {});
}

// Scans one entry at a time, because a scan has no limit in bytes.
void ChangeLog::sweep(WriteBatch& batch, Removal most)
{
    const QByteArray firstKept = ChangeEntry::nameOf(m_latest.oldest.number);
    const QByteArray endOfKept = ChangeEntry::nameOf(m_latest.end.number);
    quint64 bytes = 0;
    for (int left = most.entries; left > 0 && bytes < most.bytes && m_sweptUpTo; --left) {
        const auto found = sideScan(SideTable::Changes, *m_sweptUpTo, 1);
        if (!found || found->empty() || found->front().name <= *m_sweptUpTo)
            return m_sweptUpTo.reset();
        const SideEntry& entry = found->front();
        if (entry.name >= firstKept && entry.name < endOfKept) {
            m_sweptUpTo = std::max(entry.name, ChangeEntry::nameOf(m_latest.end.number - 1));
            continue;
        }
        batch.remove(SideTable::Changes, entry.name);
        bytes += static_cast<quint64>(entry.bytes.size());
        m_sweptUpTo = entry.name;
    }
}

// Writes one small batch at a time; the commit of each starts the next one.
void ChangeLog::continueUpkeep()
{
    constexpr Removal step{.entries = 256, .bytes = 1024 * 1024};
    loadOldest();
    if (m_isUpkeepPending)
        return;
    const quint64 limit = limitFor(health());
    const bool mustTrim = exceeds(limit);
    WriteBatch batch;
    if (mustTrim)
        trim(batch, limit, step);
    else if (m_sweptUpTo)
        sweep(batch, step);
    if (!mustTrim && batch.side.empty() && isLineageStored())
        return;
    m_isUpkeepPending = true;
    Pending pending;
    pending.isUpkeep = true;
    submit(std::move(batch), std::move(pending));
}

} // namespace ringmaster
