// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/rehearsal_reader.h"

#include "nodecore/io/sqlite/merged_range.h"

#include <algorithm>
#include <utility>

namespace ringmaster {

namespace {

constexpr qsizetype sideBytesPerLoad = 1024 * 1024; // scans of side tables name no limit

} // namespace

RehearsalReader::Misses RehearsalReader::missesOf(const Rehearsal& reads, const StoreContent& store)
{
    RehearsalReader reader(store);
    reads(reader);
    return std::move(reader.m_misses);
}

Result<std::optional<QByteArray>> RehearsalReader::record(Version version, Area area, const QByteArray& name)
{
    if (const Memtable::Entry* const entry = m_store.memtable.find(area, name))
        return (version == Version::Latest ? entry->latest() : entry->durable()).content();
    if (const std::optional<Value> known = m_store.disk.peek(area, name))
        return known->content();
    m_misses.records.push_back({area, name});
    return failure(ErrorCode::Unavailable, {});
}

template <class Read>
auto RehearsalReader::scanning(Version version, int rows, qsizetype bytes, Read read)
{
    std::optional<DiskRange> missed;
    const auto manifest = m_store.disk.manifest()->current();
    DiskView view = m_store.disk.viewOf(*manifest, m_store.slots);
    view.missed = &missed;
    MergedScan merged(view, m_store.memtable, version);
    auto result = read(merged);
    if (missed)
        m_misses.ranges.push_back(
            {.range = std::move(*missed), .rows = size_t(std::max(rows, 1)), .bytes = bytes});
    return result;
}

Result<ObjectPage> RehearsalReader::page(Version version, const PrefixScan& wanted)
{
    return scanning(version, wanted.maxRecords, wanted.maxBytes,
                    [&](MergedScan& merged) { return merged.page(wanted); });
}

Result<std::optional<QByteArray>> RehearsalReader::durableObject(Slot slot, const Key& key)
{
    return record(Version::Durable, areaOf(slot), key.bytes());
}

Result<std::optional<QByteArray>> RehearsalReader::latestObject(Slot slot, const Key& key)
{
    return record(Version::Latest, areaOf(slot), key.bytes());
}

Result<ObjectPage> RehearsalReader::scan(const ObjectCursor& from, Slot last, int maxRecords,
                                         qsizetype maxBytes)
{
    return scanPrefix({.from = from, .last = last, .maxRecords = maxRecords, .maxBytes = maxBytes});
}

Result<ObjectPage> RehearsalReader::scanDisk(const ObjectCursor& from, Slot last, int maxRecords,
                                             qsizetype maxBytes)
{
    return page(Version::OnDisk,
                {.from = from, .last = last, .maxRecords = maxRecords, .maxBytes = maxBytes});
}

Result<ObjectPage> RehearsalReader::scanPrefix(const PrefixScan& wanted)
{
    return page(Version::Durable, wanted);
}

Result<std::optional<QByteArray>> RehearsalReader::side(SideTable table, const QByteArray& name)
{
    return record(Version::Latest, areaOf(table), name);
}

Result<std::vector<SideEntry>> RehearsalReader::sideScan(SideTable table, const QByteArray& after, int max)
{
    return scanning(Version::Latest, max, sideBytesPerLoad,
                    [&](MergedScan& merged) { return merged.sideEntries(table, after, max); });
}

Result<SidePage> RehearsalReader::sidePage(SideTable table, const QByteArray& after, int max)
{
    return scanning(Version::Latest, max, sideBytesPerLoad,
                    [&](MergedScan& merged) { return merged.sidePage(table, after, max); });
}

Result<SidePage> RehearsalReader::sideRange(const SideRange& wanted)
{
    if (const LoadedRange* const loaded = m_store.disk.loaded().find(wanted))
        return mergedRange(wanted, loaded->rows, m_store.memtable);
    const segments::Place start{areaOf(wanted.table), wanted.names.start};
    m_misses.ranges.push_back({.range = {.after = segments::Bound(start), .side = wanted}});
    return failure(ErrorCode::Unavailable, {});
}

} // namespace ringmaster
