// SPDX-License-Identifier: GPL-3.0-or-later
// Scans the records on the disk in order: first those in segments, then the rows of the keyed table. Nothing
// else may use the reader during a scan.
#pragma once

#include "nodecore/io/sqlite/segments/cursor.h"
#include "nodecore/io/sqlite/tables/keyed_reader.h"

namespace ringmaster {

// The disk as the owner's thread sees it within SharedManifest::read().
struct DiskView {
    KeyedReader& rows;
    segments::BlobTables& blobs;
    const segments::Manifest& manifest;
    segments::BlockCache* cache;           // may be null
    const std::vector<SlotSummary>& slots; // of the durable objects
};

class DiskScan {
public:
    explicit DiskScan(const DiskView& disk)
        : m_disk(disk)
    {}
    ~DiskScan();
    Q_DISABLE_COPY_MOVE(DiskScan)

    // See KeyedReader::beginScan. Call this once, before next().
    void begin(Area area, const QByteArray* after, Area last, const QByteArray& prefix);
    // Returns nothing at the end.
    [[nodiscard]] Result<std::optional<Row>> next();

private:
    Result<std::optional<Row>> nextInSegments();
    void leapOverEmptySlots(Area from);

    const DiskView m_disk;
    Area m_first = 0;
    std::optional<QByteArray> m_after;
    Area m_last = 0;
    QByteArray m_prefix;
    size_t m_stripe = 0;
    std::optional<segments::MergingCursor> m_cursor; // in that stripe
    int m_markers = 0;                               // passed so far
    bool m_isInRows = false;
};

} // namespace ringmaster
