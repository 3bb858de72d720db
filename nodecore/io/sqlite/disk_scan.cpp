// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/disk_scan.h"

namespace ringmaster {

namespace {

// Summaries have no checksum, so a scan relies on them only when it has passed this many removal markers.
constexpr int markersBeforeLeaps = 4096;

} // namespace

DiskScan::~DiskScan()
{
    if (m_isInRows)
        m_disk.rows.endScan();
}

void DiskScan::begin(Area area, const QByteArray* after, Area last, const QByteArray& prefix)
{
    m_first = area;
    if (after != nullptr)
        m_after = *after;
    m_last = last;
    m_prefix = prefix;
    m_stripe = segments::stripeOf(area);
}

Result<std::optional<Row>> DiskScan::next()
{
    if (!m_isInRows) {
        Result<std::optional<Row>> row = nextInSegments();
        if (!row)
            return failure(ErrorCode::Damaged, row.error().message);
        if (*row || (isSlot(m_last) && m_disk.manifest.coversAllObjects()))
            return row;
        if (Result<void> begun =
                m_disk.rows.beginScan(m_first, m_after ? &*m_after : nullptr, m_last, m_prefix);
            !begun)
            return tl::make_unexpected(begun.error());
        m_isInRows = true;
    }
    return m_disk.rows.nextRow();
}

Result<std::optional<Row>> DiskScan::nextInSegments()
{
    while (m_stripe < segments::stripeCount && m_stripe <= segments::stripeOf(m_last)) {
        if (!m_cursor) {
            const segments::Place after{m_first, m_after ? QByteArrayView(*m_after) : QByteArrayView()};
            m_cursor.emplace(m_disk.blobs, m_disk.manifest.stripes[m_stripe]->runs,
                             segments::Range{after, m_last, m_prefix, m_disk.cache});
        }
        const Result<bool> hasMore = m_cursor->advance();
        if (!hasMore)
            return tl::make_unexpected(hasMore.error());
        if (!*hasMore) {
            m_cursor.reset();
            ++m_stripe;
        } else if (const segments::Entry& entry = m_cursor->newest(); entry.present) {
            return m_disk.blobs.valueOf(entry).map([&entry](Value value) {
                return std::optional(Row{entry.place.area, entry.place.name.toByteArray(), std::move(value)});
            });
        } else if (++m_markers > markersBeforeLeaps && m_disk.slots[entry.place.area].objects == 0) {
            leapOverEmptySlots(entry.place.area);
        }
    }
    return std::optional<Row>();
}

// A dropped range consists of markers until it is merged, and may be as large as the store.
void DiskScan::leapOverEmptySlots(Area from)
{
    while (isSlot(from) && m_disk.slots[from].objects == 0)
        ++from;
    m_cursor.reset();
    m_first = from;
    m_after.reset();
    m_stripe = segments::stripeOf(from);
}

} // namespace ringmaster
