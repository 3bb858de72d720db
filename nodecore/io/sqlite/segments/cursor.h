// SPDX-License-Identifier: GPL-3.0-or-later
// Reads runs in order. The tables, the runs and the bytes of the range must outlive a cursor.
#pragma once

#include "nodecore/io/sqlite/segments/block_cache.h"
#include "nodecore/io/sqlite/segments/manifest.h"

namespace ringmaster::segments {

struct Range {
    Place after = {};
    Area last = indexArea;
    QByteArrayView prefix = {};  // only names that begin with it
    BlockCache* cache = nullptr; // none: every block comes from the disk
};

// Reads no block outside the range, so damage there does not matter.
class RunCursor {
public:
    // Stands before the first entry.
    RunCursor(BlobTables& tables, const Run& run, const Range& range);

    // After an error, the next call goes on behind the damage.
    [[nodiscard]] Result<void> advance();
    bool atEnd() const { return m_atEnd; }
    const Entry& entry() const { return m_entry; }

private:
    bool chooseNextBlock();

    BlobTables& m_tables;
    Range m_range;
    std::span<const Segment> m_segments; // not entered yet
    RowId m_blockId = 0;
    RowId m_lastBlockId = 0; // in the range and in the entered segment
    BlockReader m_block;
    Entry m_entry;
    bool m_atEnd = false;
};

// Visits each record of several runs once.
class MergingCursor {
public:
    // runs: oldest first. Stands before the first record.
    MergingCursor(BlobTables& tables, std::span<const Run> runs, const Range& range);
    Q_DISABLE_COPY_MOVE(MergingCursor)

    // Returns false at the end.
    [[nodiscard]] Result<bool> advance();
    // The runs that have a version of the present record, newest first.
    std::span<RunCursor* const> versions() const { return m_present; }
    const Entry& newest() const { return m_present.front()->entry(); }

private:
    std::vector<RunCursor> m_runs; // newest first
    std::vector<RunCursor*> m_present;
};

} // namespace ringmaster::segments
