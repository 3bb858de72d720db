// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/merged_scan.h"

#include "nodecore/engine/version/sole_value.h"

namespace ringmaster {

namespace {

constexpr int absentPerPage = 256;

int compare(const Row& row, const Memtable::Entry& entry)
{
    if (row.area != entry.area())
        return row.area < entry.area() ? -1 : 1;
    return QByteArrayView(row.name).compare(entry.name());
}

} // namespace

Result<void> MergedScan::begin(Area area, const QByteArray* after, Area last, const QByteArray& prefix)
{
    m_prefix = prefix;
    m_last = last;
    m_disk.begin(area, after, last, prefix);
    findEntry(area, after ? std::optional<QByteArrayView>(*after) : std::nullopt);
    return readRow();
}

Result<void> MergedScan::begin(SideTable table, const QByteArray& after)
{
    const QByteArray start = after.isNull() ? QByteArray("") : after;
    return begin(areaOf(table), &start, areaOf(table));
}

void MergedScan::findEntry(Area area, std::optional<QByteArrayView> after)
{
    m_entry = m_memtable.next(area, after, m_last);
    while (m_entry != nullptr && !m_entry->name().startsWith(m_prefix))
        m_entry = m_memtable.next(m_entry->area(), m_entry->name(), m_last);
}

Result<void> MergedScan::readRow()
{
    Result<std::optional<Row>> row = m_disk.next();
    if (!row)
        return std::unexpected(row.error());
    m_row = std::move(*row);
    m_bytesFromDisk += m_row ? m_row->value.bytes.size() : 0;
    return {};
}

Row MergedScan::rowOf(const Memtable::Entry& entry) const
{
    Row row{.area = entry.area(), .name = entry.name().toByteArray(), .value = valueOf(entry)};
    // Only a version that this process has committed has a hash. One from the disk may have a damaged TTL.
    if (m_skipsSoleValues && row.value.bytes.size() > segments::maxInlineBytes &&
        entry.hashOf(row.value.bytes))
        row.soleUntil = soleValueUntil(row.value.bytes);
    if (row.soleUntil)
        row.value.bytes.clear();
    return row;
}

Result<std::optional<Row>> MergedScan::next(Absent absent)
{
    while (m_row || m_entry != nullptr) {
        const int order = !m_row ? 1 : m_entry == nullptr ? -1 : compare(*m_row, *m_entry);
        std::optional<Row> found;
        const bool isCached = order == 0 && m_version == Version::OnDisk && m_entry->isClean();
        if (order < 0 || isCached)
            found = std::move(m_row);
        if (order <= 0) {
            if (Result<void> read = readRow(); !read)
                return std::unexpected(read.error());
        }
        if (order >= 0) {
            const Memtable::Entry& entry = *m_entry;
            if (!isCached && (valueOf(entry).present || absent == Absent::Returned))
                found = rowOf(entry);
            findEntry(entry.area(), entry.name());
        }
        if (found)
            return found;
    }
    return std::optional<Row>();
}

Result<ObjectPage> MergedScan::page(const PrefixScan& wanted)
{
    const auto& [from, last, prefix, maxRecords, maxBytes, skipsSoleValues] = wanted;
    m_skipsSoleValues = skipsSoleValues;
    m_disk.skipSoleValues(skipsSoleValues);
    ObjectPage page;
    qsizetype bytes = 0;
    const QByteArray* const after = from.after ? &from.after->bytes() : nullptr;
    Result<void> begun = begin(areaOf(from.slot), after, areaOf(last), prefix);
    while (begun) {
        Result<std::optional<Row>> row = next();
        if (!row)
            return std::unexpected(row.error());
        if (!*row)
            return page;
        const bool full = static_cast<int>(page.records.size()) >= maxRecords || bytes >= maxBytes ||
                          (skipsSoleValues && m_bytesFromDisk >= maxBytes);
        if (!page.records.empty() && full) {
            page.next = ObjectCursor{page.records.back().slot, page.records.back().key};
            return page;
        }
        Row& found = **row;
        bytes += found.name.size() + found.value.bytes.size();
        Result<Key> key = Key::fromBytes(std::move(found.name));
        if (!key)
            return failure(
                ErrorCode::Damaged,
                QStringLiteral("The database holds an impossible key in slot %1.").arg(found.area));
        page.records.push_back({.slot = Slot{static_cast<quint16>(found.area)},
                                .key = std::move(*key),
                                .bytes = std::move(found.value.bytes),
                                .live = found.value.live,
                                .soleUntil = found.soleUntil});
    }
    return std::unexpected(begun.error());
}

Result<std::vector<SideEntry>> MergedScan::sideEntries(SideTable table, const QByteArray& after, int max)
{
    std::vector<SideEntry> entries;
    if (Result<void> begun = begin(table, after); !begun)
        return std::unexpected(begun.error());
    while (static_cast<int>(entries.size()) < max) {
        Result<std::optional<Row>> row = next();
        if (!row)
            return std::unexpected(row.error());
        if (!*row)
            break;
        entries.push_back({std::move((*row)->name), std::move((*row)->value.bytes)});
    }
    return entries;
}

Result<SidePage> MergedScan::sidePage(SideTable table, const QByteArray& after, int max)
{
    if (Result<void> begun = begin(table, after); !begun)
        return std::unexpected(begun.error());
    SidePage page;
    int presentLeft = max;
    int absentLeft = std::max(absentPerPage, max);
    while (!page.next) {
        Result<std::optional<Row>> row = next(Absent::Returned);
        if (!row)
            return std::unexpected(row.error());
        if (!*row)
            break;
        int& left = (*row)->value.present ? presentLeft : absentLeft;
        if (--left == 0)
            page.next = (*row)->name;
        if ((*row)->value.present)
            page.entries.push_back({std::move((*row)->name), std::move((*row)->value.bytes)});
    }
    return page;
}

Result<SlotSummary> MergedScan::summaryWithout(Area slot, const QByteArray& key)
{
    if (Result<void> begun = begin(slot, nullptr, slot); !begun)
        return std::unexpected(begun.error());
    for (SlotSummary summary;;) {
        const Result<std::optional<Row>> row = next();
        if (!row)
            return std::unexpected(row.error());
        if (!*row)
            return summary;
        if ((*row)->name != key)
            add(summary, summaryDelta((*row)->name, {}, (*row)->value));
    }
}

} // namespace ringmaster
