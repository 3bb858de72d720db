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
}

DiskRange DiskScan::rest() const
{
    return {.after = segments::Bound({m_first, m_after.value_or(QByteArray())}),
            .last = m_last,
            .prefix = m_prefix,
            .isCheck = m_disk.cache == nullptr,
            .skipsSoleValues = m_skipsSoleValues};
}

const Row* DiskScan::nextLoaded()
{
    while (m_disk.loaded != nullptr) {
        while (!m_loadedRows.empty() && m_loadedRows.front().area <= m_last) {
            const Row& row = m_loadedRows.front();
            m_loadedRows = m_loadedRows.subspan(1);
            if (row.name.startsWith(m_prefix))
                return &row;
        }
        const DiskRange wanted = rest();
        const LoadedRange* const loaded = m_first <= m_last ? m_disk.loaded->startOf(wanted) : nullptr;
        if (loaded == nullptr)
            break;
        m_loadedRows = loaded->rowsAfter(wanted.after.place());
        m_first = loaded->isComplete ? loaded->range.last + 1 : loaded->rows.back().area;
        m_after = loaded->isComplete ? std::nullopt : std::optional(loaded->rows.back().name);
    }
    return nullptr;
}

Result<std::optional<Row>> DiskScan::next()
{
    if (!m_isOnDisk) {
        if (const Row* const row = nextLoaded())
            return *row;
        if (m_first > m_last)
            return std::optional<Row>();
        if (m_disk.missed != nullptr) {
            *m_disk.missed = rest();
            return failure(ErrorCode::Unavailable, {});
        }
        m_isOnDisk = true;
        chooseStripes();
    }
    if (segments::isInSegments(m_last))
        return nextInSegments().transform_error([](const Error& error) {
            return Error{ErrorCode::Damaged, error.message};
        });
    if (!m_isInRows) {
        if (const Result<void> begun = m_disk.rows.beginScan(m_last, m_after.value_or(QByteArray())); !begun)
            return std::unexpected(begun.error());
        m_isInRows = true;
    }
    return m_disk.rows.nextRow();
}

void DiskScan::pauseAfter(const Row& last)
{
    if (!std::exchange(m_isInRows, false))
        return;
    m_disk.rows.endScan();
    m_after = last.name;
}

void DiskScan::chooseStripes()
{
    const segments::Manifest& manifest = m_disk.manifest;
    m_stripe = m_endStripe = 0;
    if (m_first > m_last || !segments::isInSegments(m_first))
        return;
    m_stripe = manifest.stripeOf({m_first, m_after ? QByteArrayView(*m_after) : QByteArrayView()});
    m_endStripe = manifest.stripeOf({m_last, segments::afterAllNames()}) + 1;
}

Result<std::optional<Row>> DiskScan::nextInSegments()
{
    while (m_stripe < m_endStripe) {
        if (!m_cursor) {
            const segments::Place after{m_first, m_after ? QByteArrayView(*m_after) : QByteArrayView()};
            m_cursor.emplace(m_disk.blobs, m_disk.manifest.stripes[m_stripe]->runs,
                             segments::Range{after, m_last, m_prefix, m_disk.cache});
        }
        const Result<bool> hasMore = m_cursor->advance();
        if (!hasMore)
            return std::unexpected(hasMore.error());
        if (!*hasMore) {
            m_cursor.reset();
            ++m_stripe;
        } else if (const segments::Entry& entry = m_cursor->newest(); entry.present) {
            if (m_skipsSoleValues && entry.soleUntil)
                return Row{.area = entry.place.area,
                           .name = entry.place.name.toByteArray(),
                           .value = {.present = true, .live = entry.live, .bytes = {}},
                           .soleUntil = entry.soleUntil};
            return m_disk.blobs.valueOf(entry).transform([&entry](Value value) {
                return std::optional(Row{entry.place.area, entry.place.name.toByteArray(), std::move(value)});
            });
        } else if (++m_markers > markersBeforeLeaps && isSlot(entry.place.area) &&
                   m_disk.isEmptySlot(entry.place.area)) {
            leapOverEmptySlots(entry.place.area);
        }
    }
    return std::optional<Row>();
}

// A dropped range consists of markers until it is merged, and may be as large as the store.
void DiskScan::leapOverEmptySlots(Area from)
{
    while (isSlot(from) && m_disk.isEmptySlot(from))
        ++from;
    m_cursor.reset();
    m_first = from;
    m_after.reset();
    chooseStripes();
}

} // namespace ringmaster
