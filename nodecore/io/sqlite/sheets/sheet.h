// SPDX-License-Identifier: GPL-3.0-or-later
// A sheet: a part of a journal row, as a blob that fills one page of the sheet file.
//
//   sheet = seal(seq:u64, synced seq:u64, size of the row:u32, offset in it:u32, the part, zeros)
//
// The seal tells a complete sheet from one that a power failure has torn. A blank sheet has seq 0.
#pragma once

#include "nodecore/io/sqlite/segments/block.h"

namespace ringmaster::sheets {

using segments::RowId;

inline constexpr qsizetype partBytes = 4016; // a sheet of over 4 057 bytes would need a second page

constexpr size_t sheetsFor(qsizetype rowBytes)
{
    return static_cast<size_t>((rowBytes + partBytes - 1) / partBytes);
}

struct SheetHead {
    quint64 seq = 0;
    quint64 syncedSeq = 0; // all rows up to this one were on the disk before the sheet was written
    qsizetype rowBytes = 0;
    qsizetype offset = 0;
};

struct Sheet {
    SheetHead head;
    QByteArray part; // without the zeros
};

// part: at most partBytes.
QByteArray encodeSheet(RowId id, const SheetHead& head, QByteArrayView part);
// Returns nothing if the sheet is torn, or damaged beyond correction.
std::optional<Sheet> decodeSheet(RowId id, QByteArrayView bytes);

} // namespace ringmaster::sheets
