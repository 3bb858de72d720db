// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/upkeep/fold.h"

#include "nodecore/io/sqlite/tables/prefetch.h"
#include "nodecore/io/sqlite/tables/slot_group.h"

#include <algorithm>
#include <numeric>

namespace ringmaster {

namespace {

// Large values and journal rows take longer: this many bytes count as another row.
constexpr qsizetype bytesPerRow = 4096;

// Returns the newest change of each record, in key order. changes: oldest first.
std::vector<Change*> newestInKeyOrder(std::vector<Change>& changes)
{
    std::vector<Change*> sorted(changes.size());
    std::iota(sorted.begin(), sorted.end(), changes.data());
    const auto placeOf = [](const Change* change) { return segments::Place{change->area, change->name}; };
    std::ranges::stable_sort(sorted, {}, placeOf);
    for (size_t i = 1; i < sorted.size(); ++i) {
        // On the disk, the newest change replaces what the oldest one has replaced.
        if (placeOf(sorted[i - 1]) == placeOf(sorted[i]))
            sorted[i]->replacedWeight = std::exchange(sorted[i - 1], nullptr)->replacedWeight;
    }
    std::erase(sorted, nullptr);
    return sorted;
}

size_t usedBuckets(const FoldBuffer& buffer)
{
    return static_cast<size_t>(
        std::ranges::count_if(buffer.buckets, [](const auto& bucket) { return !bucket.empty(); }));
}

} // namespace

Fold::Fold(FoldBuffer buffer, std::vector<SlotSummary>& slots, FileSize file)
    : m_buffer(std::move(buffer))
    , m_slots(slots)
    , m_file(file)
    , m_allChanges(m_buffer.changes())
    , m_allSideRecords(std::max<qint64>(std::ssize(m_buffer.side), 1))
    // Each byte is handled twice: it is written as a record, and deleted from the journal.
    , m_allRows(1 + m_allChanges + usedBuckets(m_buffer) +
                static_cast<size_t>(2 * m_buffer.bytes / bytesPerRow))
{
    // Only the summaries keep the number of a folded row, and the commit mark relies on it.
    if (m_buffer.objectChanges == 0)
        m_groups.push_back(0);
}

void Fold::sortNextBucket()
{
    while (m_buffer.buckets[m_nextBucket].empty())
        ++m_nextBucket;
    std::vector<Change> changes = std::exchange(m_buffer.buckets[m_nextBucket], {});
    m_buffer.objectChanges -= changes.size();
    m_groups.push_back(m_nextBucket);
    for (const Change& change : changes) {
        prefetch(change.name);
        prefetch(change.next.bytes);
        add(m_slots[change.area], change.delta);
    }
    for (Change* const change : newestInKeyOrder(changes))
        m_sorted.push_back(std::move(*change));
}

qsizetype Fold::bytesLeft() const
{
    const auto count = static_cast<qsizetype>(m_allChanges);
    const auto left = static_cast<qsizetype>(m_buffer.changes() + m_sorted.size());
    return count > 0 ? m_buffer.bytes / count * left : 0;
}

double Fold::rowsFor(qsizetype journalBytes) const
{
    return static_cast<double>(m_allRows) * static_cast<double>(journalBytes) /
           static_cast<double>(m_buffer.bytes);
}

Result<Fold::Work> Fold::step(segments::Editor& editor, const MarkFolded& markFolded, Work limit)
{
    Step step{limit, m_progress};
    const Result<void> stored = editor.transact([&] {
        step = {limit, m_progress};
        return putRecords(editor, step)
            .and_then([&] { return putSlots(editor.keyed(), step); })
            .and_then([&] { return removeRows(editor.keyed(), markFolded, step); });
    });
    if (!stored)
        return std::unexpected(stored.error());
    m_sorted.erase(m_sorted.begin(), m_sorted.begin() + static_cast<ptrdiff_t>(step.reached.record));
    m_progress = {.record = 0, .group = step.reached.group, .row = step.reached.row};
    return step.done;
}

Result<void> Fold::putRecords(segments::Editor& editor, Step& step)
{
    // What a row changes in the keyed table, whose size is unknown, but smaller than the file's.
    const qint64 shareOfPages = std::min(m_file.pageBytes, m_file.databaseBytes / m_allSideRecords);
    for (size_t& next = step.reached.record; step.hasRoom(); ++next) {
        if (next == m_sorted.size()) {
            if (m_buffer.changes() == 0)
                break;
            if (m_buffer.objectChanges > 0)
                sortNextBucket();
            else
                m_sorted.push_back(m_buffer.side.takeFirst());
        }
        const Change& change = m_sorted[next];
        const segments::Place place{change.area, change.name};
        const bool isInSegment = segments::isInSegments(change.area);
        // Large tables may have any number of stripes, and each has a row in the manifest.
        if (isInSegment && !isSlot(place.area)) {
            const size_t stripe = editor.manifest().stripeOf(place);
            step.done.logBytes += std::exchange(step.tableStripe, stripe) != stripe ? m_file.pageBytes : 0;
        }
        if (Result<void> done =
                isInSegment ? editor.put(change) : editor.keyed().put(change.area, change.name, change.next);
            !done)
            return done;
        const auto rows = static_cast<size_t>(1 + change.next.bytes.size() / bytesPerRow);
        step.done.rows += rows;
        step.done.rowsInSegments += isInSegment ? rows : 0;
        step.done.logBytes +=
            weightOf(change.name, change.next.bytes.size()) + (isInSegment ? 0 : shareOfPages);
    }
    return {};
}

Result<void> Fold::putSlots(KeyedTables& tables, Step& step) const
{
    for (size_t& next = step.reached.group; next < m_groups.size() && step.hasRoom(); ++next) {
        const QByteArray summaries = encodeSlotGroup(m_slots, m_groups[next]);
        if (Result<void> done = tables.putSlotGroup(m_groups[next], lastSeq(), summaries); !done)
            return done;
        ++step.done.rows;
        step.done.logBytes += summaries.size();
    }
    return {};
}

// The time to delete rows depends on the number of their pages. The log gets each leaf that held a row, even
// if the leaf is freed, but no overflow page.
Result<void> Fold::removeRows(KeyedTables& tables, const MarkFolded& markFolded, Step& step) const
{
    if (!step.hasRoom())
        return {};
    const size_t rowsBefore = step.done.rows;
    qsizetype bytes = 0;
    size_t& next = step.reached.row;
    for (; next < m_buffer.rows.size() && step.hasRoom(); ++next) {
        bytes += m_buffer.rows[next].bytes;
        step.done.logBytes += std::min(m_file.pageBytes, m_buffer.rows[next].bytes);
        step.done.rows = rowsBefore + static_cast<size_t>(1 + bytes / bytesPerRow);
    }
    const quint64 seq = m_buffer.rows[next - 1].seq;
    return tables.removeJournalTo(seq).and_then([&] { return markFolded(seq); });
}

} // namespace ringmaster
