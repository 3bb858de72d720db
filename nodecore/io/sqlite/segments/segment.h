// SPDX-License-Identifier: GPL-3.0-or-later
// A segment: consecutive rows that one transaction has written and that never change. The first row is the
// index, which stays in memory. The others are blocks.
//
//   index = blocks:var, their bytes:var, last place, filter:bytes, fences:bytes, {counts}          sealed
//
// A block's fence is a short place that stands after the previous block, and not after the block's first
// record.
//
// A segment of a large table is written blindly. So its first fence is its first record, and it has counts,
// from which merges learn how much is dead.
#pragma once

#include "nodecore/io/sqlite/segments/block.h"

#include <vector>

namespace ringmaster::segments {

// The index is read in ranges, and the change log has no gaps for which a filter could answer.
constexpr bool hasFilters(Area area)
{
    return !isReadOnlyInRanges(area) && area != areaOf(SideTable::Changes);
}

// A decoded index. Copies share its bytes.
class Segment {
public:
    struct Counts {
        qint64 entries = 0;
        qint64 markers = 0; // of these
    };

    // Returns nothing if the index is damaged.
    static std::optional<Segment> decode(RowId id, QByteArrayView index);

    RowId id() const { return m_id; }
    RowId lastBlock() const { return m_id + m_blocks; }
    // Of the blocks, if their values were not packed. Dead bytes are counted in the same way.
    qint64 bytes() const { return m_bytes; }
    Place last() const { return m_last; }
    QByteArrayView filter() const { return m_filter; }
    Counts counts() const { return m_counts; } // zero in a segment of objects
    // Returns the only block that may contain the place; id() if the place stands before all blocks.
    RowId blockOf(Place place) const;

private:
    Place m_last;
    QByteArrayView m_filter;
    QByteArrayView m_fences;
    QByteArray m_index; // owns the three above
    RowId m_id = 0;
    quint64 m_blocks = 0;
    qint64 m_bytes = 0;
    Counts m_counts;
};

class SegmentBuilder {
public:
    // id: the first of as many free ids as the segment will need.
    explicit SegmentBuilder(RowId id)
        : m_id(id)
    {}

    // Entries must come in ascending order, and their values must be inline or stored.
    void add(const Entry& entry);
    bool isEmpty() const { return m_counts.entries == 0; }
    // Returns the rows, from `id` on. The segment must not be empty.
    std::vector<QByteArray> finish();

private:
    Place fenceBefore(Place first) const;
    void endBlock();

    RowId m_id;
    std::vector<QByteArray> m_rows = std::vector<QByteArray>(1);
    BlockBuilder m_block;
    ByteWriter m_fences;
    std::vector<quint64> m_hashes;
    Segment::Counts m_counts;
    Area m_lastArea = 0;
    std::string m_lastName;
    quint64 m_bytes = 0;
};

} // namespace ringmaster::segments
