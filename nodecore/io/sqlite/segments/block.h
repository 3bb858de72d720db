// SPDX-License-Identifier: GPL-3.0-or-later
// A block: some records in order, which are stored and read together.
//
//   block = length:u16, the same length:u16, directory (sealed), value...
//   entry = area:var, name:bytes, flags:u8 (1 present, 2 live, 4 large, 8 packed, 16 patched, 32 borrows,
//           64 sole), size:var, row:var (if large), packed size:var (if packed and not large),
//           size of the row's value:var and size of the patch:var (if patched),
//           end of the sole value:u64 (if sole)
//
// The seal covers only the directory of entries. Values have checksums of their own, so a damaged value costs
// one key, which the engine repairs.
#pragma once

#include "nodecore/io/sqlite/segments/place.h"

namespace ringmaster::segments {

using RowId = quint64;

// A larger value has a row of its own, so that merges do not copy it.
inline constexpr qsizetype maxInlineBytes = 2000;

// One version of a record. It refers to bytes that somebody else owns.
struct Entry {
    Place place;
    bool present = false; // false: a removal marker, which hides older versions
    bool live = false;
    bool isPacked = false;     // see packing.h
    qsizetype size = 0;        // of the value, unpacked
    QByteArrayView bytes = {}; // as stored; if the value has a row of its own, empty or a patch of that row
    RowId largeRow = 0;        // 0: it has none
    qsizetype rowSize = 0;     // of the value in that row, unpacked
    // An older version of the record owns the row. Each row has one owner, and is deleted when a merge drops
    // the owner and keeps no version that needs the row.
    bool borrowsRow = false;
    // soleValueUntil() of a large object, so that a listing need not read it.
    std::optional<WallTime> soleUntil = {};

    static Entry of(Place place, const Value& value);
    bool isPatched() const { return largeRow != 0 && !bytes.isEmpty(); }
    qsizetype weight() const { return weightOf(place.name, size); }
};

class BlockBuilder {
public:
    // SQLite keeps 489 bytes of a long row in its B-tree, and the rest on pages of 4 092 bytes. Deleting the
    // row frees such pages without writing them. A block uses one page if its records fill that page well,
    // because a read of one record copies the whole block. Otherwise it uses two, which wastes less space.
    static constexpr qsizetype onePageBytes = 489 + 4092 - 8;
    static constexpr qsizetype maxBytes = onePageBytes + 4092;

    bool isEmpty() const { return m_directory.size() == 0; }
    bool hasRoomFor(const Entry& entry) const;
    void add(const Entry& entry);
    // Returns the block, and begins the next one.
    QByteArray take(RowId id);

private:
    ByteWriter m_directory{maxBytes};
    ByteWriter m_values{maxBytes};
};

class BlockReader {
public:
    // Returns nothing if the block is damaged.
    static std::optional<BlockReader> open(RowId id, QByteArray block);

    bool atEnd() const { return m_entries.remaining() == 0; }
    // Reads the next entry, which is valid as long as the reader. Returns false if the block is damaged.
    [[nodiscard]] bool read(Entry& entry);

private:
    QByteArray m_block;
    QByteArray m_directory;
    ByteReader m_entries{{}}; // the rest of the directory
    QByteArrayView m_values;  // of these entries
};

} // namespace ringmaster::segments
