// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/sqlite/tables/fold.h"

#include "nodecore/sqlite/tables/slot_group.h"

#include <algorithm>

namespace ringmaster {

namespace {

// Large values and journal rows take longer: this many bytes count as another row.
constexpr qsizetype bytesPerRow = 4096;

bool isInKeyOrder(const Change& a, const Change& b)
{
    return a.area != b.area ? a.area < b.area : ByBytes()(a.name, b.name);
}

size_t usedBuckets(const FoldBuffer& buffer)
{
    return static_cast<size_t>(
        std::ranges::count_if(buffer.buckets, [](const auto& bucket) { return !bucket.empty(); }));
}

} // namespace

Fold::Fold(FoldBuffer buffer, std::vector<SlotSummary>& slots)
    : m_buffer(std::move(buffer))
    , m_slots(slots)
    , m_allChanges(m_buffer.changes)
    // Each byte is handled twice: it is written as a record, and deleted from the journal.
    , m_allRows(m_allChanges + usedBuckets(m_buffer) + static_cast<size_t>(2 * m_buffer.bytes / bytesPerRow))
{}

void Fold::sortNextBucket()
{
    while (m_buffer.buckets[m_nextBucket].empty())
        ++m_nextBucket;
    std::vector<Change> changes = std::exchange(m_buffer.buckets[m_nextBucket], {});
    m_buffer.changes -= changes.size();
    if (isSlot(changes.front().area)) {
        m_groups.push_back(m_nextBucket);
        for (const Change& change : changes)
            add(m_slots[change.area], change.delta);
    }
    std::stable_sort(changes.begin(), changes.end(), isInKeyOrder);
    for (size_t i = 0; i < changes.size(); ++i) {
        const bool isNewest = i + 1 == changes.size() || isInKeyOrder(changes[i], changes[i + 1]);
        if (isNewest)
            m_sorted.push_back(std::move(changes[i]));
    }
}

qsizetype Fold::bytesLeft() const
{
    const auto count = static_cast<qsizetype>(m_allChanges);
    const auto left = static_cast<qsizetype>(m_buffer.changes + m_sorted.size());
    return count > 0 ? m_buffer.bytes / count * left : 0;
}

double Fold::rowsFor(qsizetype journalBytes) const
{
    return static_cast<double>(m_allRows) * static_cast<double>(journalBytes) /
           static_cast<double>(m_buffer.bytes);
}

qint64 Fold::logBytesPerRow(qint64 databaseBytes) const
{
    return 1 + (databaseBytes + m_buffer.bytes) / static_cast<qint64>(m_allRows + 1);
}

Result<bool> Fold::step(KeyedTables& tables, size_t most)
{
    Progress reached = m_progress;
    Result<void> done = tables.begin();
    if (done)
        done = advance(tables, reached, most);
    if (done)
        done = tables.commit();
    if (!done) {
        tables.rollBack();
        return tl::make_unexpected(done.error());
    }
    m_sorted.erase(m_sorted.begin(), m_sorted.begin() + static_cast<ptrdiff_t>(reached.record));
    m_progress = {.record = 0, .group = reached.group, .row = reached.row};
    return m_progress.row == m_buffer.rows.size();
}

Result<void> Fold::advance(KeyedTables& tables, Progress& progress, size_t most)
{
    Result<size_t> left = putRecords(tables, progress, most);
    if (left && *left > 0)
        left = putSlots(tables, progress, *left);
    if (!left)
        return tl::make_unexpected(left.error());
    return *left > 0 ? removeRows(tables, progress, *left) : Result<void>();
}

Result<size_t> Fold::putRecords(KeyedTables& tables, Progress& progress, size_t most)
{
    for (; most > 0; ++progress.record) {
        if (progress.record == m_sorted.size()) {
            if (m_buffer.changes == 0)
                break;
            sortNextBucket();
        }
        const Change& record = m_sorted[progress.record];
        if (Result<void> done = tables.put(record.area, record.name, record.next); !done)
            return tl::make_unexpected(done.error());
        most -= std::min(most, static_cast<size_t>(1 + record.next.bytes.size() / bytesPerRow));
    }
    return most;
}

Result<size_t> Fold::putSlots(KeyedTables& tables, Progress& progress, size_t most) const
{
    for (; progress.group < m_groups.size() && most > 0; ++progress.group, --most) {
        const size_t group = m_groups[progress.group];
        if (Result<void> done = tables.putSlotGroup(group, lastSeq(), encodeSlotGroup(m_slots, group)); !done)
            return tl::make_unexpected(done.error());
    }
    return most;
}

Result<void> Fold::removeRows(KeyedTables& tables, Progress& progress, size_t most) const
{
    // The time to delete rows depends on the number of their pages.
    qsizetype bytes = static_cast<qsizetype>(most) * bytesPerRow;
    for (; progress.row < m_buffer.rows.size() && bytes > 0; ++progress.row)
        bytes -= m_buffer.rows[progress.row].bytes;
    return tables.removeJournalTo(m_buffer.rows[progress.row - 1].seq);
}

} // namespace ringmaster
