// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/side_range.h"

#include "nodecore/io/sqlite/segments/interval_cursor.h"

#include <iterator>
#include <utility>

namespace ringmaster {

namespace {

// With the rows that they hide, so many markers take about a millisecond.
constexpr int mostMarkersInRange = 1024;

bool isWholeRead(const std::vector<Row>& rows, const SideRange& range)
{
    return std::ssize(rows) >= range.max || (!rows.empty() && !rows.back().value.present);
}

} // namespace

Result<std::vector<Row>> readRange(segments::BlobTables& blobs, segments::BlockCache& cache,
                                   const segments::Manifest& manifest, const SideRange& range)
{
    std::vector<Row> rows;
    segments::IntervalCursor cursor(blobs, cache, manifest, range);
    for (int markers = 0; !isWholeRead(rows, range);) {
        const Result<const segments::Entry*> entry = cursor.next();
        if (!entry)
            return failure(ErrorCode::Damaged, entry.error().message);
        if (*entry == nullptr)
            break;
        if (!(*entry)->present && ++markers < mostMarkersInRange)
            continue;
        Result<Value> value = blobs.valueOf(**entry);
        if (!value)
            return failure(ErrorCode::Damaged, value.error().message);
        rows.push_back({areaOf(range.table), (*entry)->place.name.toByteArray(), *std::move(value)});
    }
    return rows;
}

} // namespace ringmaster
