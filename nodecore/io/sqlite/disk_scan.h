// SPDX-License-Identifier: GPL-3.0-or-later
// Scans the records of some slots, or of one side table, on the disk and in order. It begins with loaded
// ranges, as far as they reach. Nothing else may use the reader during a scan.
#pragma once

#include "nodecore/io/sqlite/loaded_ranges.h"
#include "nodecore/io/sqlite/segments/cursor.h"
#include "nodecore/io/sqlite/tables/keyed_reader.h"

namespace ringmaster {

// The disk as a thread sees it within SharedManifest::read().
struct DiskView {
    KeyedReader& rows;
    segments::BlobTables& blobs;
    const segments::Manifest& manifest;
    segments::BlockCache* cache;                // null for a check of the disk
    std::function<bool(Area)> isEmptySlot = {}; // has no durable object
    const LoadedRanges* loaded = nullptr;
    // If it is set, a scan fails where it would read the disk, and stores here what it has not read.
    std::optional<DiskRange>* missed = nullptr;
};

class DiskScan {
public:
    explicit DiskScan(const DiskView& disk)
        : m_disk(disk)
    {}
    ~DiskScan();
    Q_DISABLE_COPY_MOVE(DiskScan)

    // Begins after (area, after), or at the beginning of the area, and ends with the area `last`. prefix:
    // skips the objects whose keys do not begin with it. Call this once, before next().
    void begin(Area area, const QByteArray* after, Area last, const QByteArray& prefix);
    // See PrefixScan. Call this before next().
    void skipSoleValues(bool skips) { m_skipsSoleValues = skips; }
    // Returns nothing at the end.
    [[nodiscard]] Result<std::optional<Row>> next();
    // Ends the read transaction of the keyed table, for which checkpoints wait. The next call of next()
    // begins another one. last: the row that next() has just returned.
    void pauseAfter(const Row& last);

private:
    DiskRange rest() const;
    const Row* nextLoaded();
    void chooseStripes();
    Result<std::optional<Row>> nextInSegments();
    void leapOverEmptySlots(Area from);

    const DiskView m_disk;
    Area m_first = 0;
    std::optional<QByteArray> m_after;
    Area m_last = 0;
    QByteArray m_prefix;
    std::span<const Row> m_loadedRows; // they come before m_first and m_after
    bool m_skipsSoleValues = false;
    bool m_isOnDisk = false;
    size_t m_stripe = 0;
    size_t m_endStripe = 0;
    std::optional<segments::MergingCursor> m_cursor; // in that stripe
    int m_markers = 0;                               // passed so far
    bool m_isInRows = false;
};

} // namespace ringmaster
