// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/side_range.h"

#include "nodecore/io/sqlite/segments/interval_cursor.h"

#include <algorithm>
#include <iterator>

namespace ringmaster {

namespace {

// With the rows that they hide, so many markers take about a millisecond.
constexpr int mostMarkersInRange = 1024;

bool isWholeRead(const std::vector<Row>& rows, const SideRange& range)
{
    return std::ssize(rows) >= range.max || (!rows.empty() && !rows.back().value.present);
}

Result<void> appendFromSegments(const DiskView& disk, const SideRange& range, std::vector<Row>& rows)
{
    if (!disk.manifest.hasStripesOf(areaOf(range.table)))
        return {};
    segments::IntervalCursor cursor(disk.blobs, *disk.cache, disk.manifest, range);
    for (int markers = 0; !isWholeRead(rows, range);) {
        const Result<const segments::Entry*> entry = cursor.next();
        if (!entry || *entry == nullptr)
            return entry.transform([](const segments::Entry*) {});
        if (!(*entry)->present && ++markers < mostMarkersInRange)
            continue;
        Result<Value> value = disk.blobs.valueOf(**entry);
        if (!value)
            return std::unexpected(value.error());
        rows.push_back({areaOf(range.table), (*entry)->place.name.toByteArray(), *std::move(value)});
    }
    return {};
}

Result<void> appendFromKeyedTable(const DiskView& disk, SideRange range, std::vector<Row>& rows)
{
    if (disk.manifest.coversAllOf(areaOf(range.table)) || isWholeRead(rows, range))
        return {};
    range.max -= static_cast<int>(rows.size());
    return disk.rows.read(range).transform(
        [&rows](std::vector<Row> further) { std::ranges::move(further, std::back_inserter(rows)); });
}

} // namespace

Result<std::vector<Row>> readRange(const DiskView& disk, const SideRange& range)
{
    std::vector<Row> rows;
    const auto fromSegments = [&] { return appendFromSegments(disk, range, rows); };
    const auto fromKeyedTable = [&] { return appendFromKeyedTable(disk, range, rows); };
    const Result<void> read = range.order == KeyOrder::Ascending ? fromSegments().and_then(fromKeyedTable)
                                                                 : fromKeyedTable().and_then(fromSegments);
    if (!read)
        return failure(ErrorCode::Damaged, read.error().message);
    return rows;
}

} // namespace ringmaster
