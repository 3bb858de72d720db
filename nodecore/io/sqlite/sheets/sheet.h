// SPDX-License-Identifier: GPL-3.0-or-later
// A sheet: a part of a journal row, as a blob that fills one page of the database.
//
//   sheet = seal(seq:u64, size of the row:u32, offset in it:u32), the part, zeros
//   mark  = seal(seq:u64)                           sheets up to this number are folded, and mean nothing
//
// The numbers are sealed, because a wrong one would drop a commit or bring back an old one. The mark has
// id 0, and the sheets follow without a gap.
#pragma once

#include "nodecore/io/sqlite/segments/blob_tables.h"

#include <deque>
#include <map>

namespace ringmaster::sheets {

using segments::RowId;

inline constexpr RowId markId = 0;
inline constexpr qsizetype partBytes = 4016; // a sheet of over 4 057 bytes would need a second page

// Which sheet was last written for which journal row.
struct Uses {
    struct Use {
        quint64 seq = 0;
        RowId id = 0;
    };
    std::deque<Use> bySeq; // one for each sheet
    quint64 foldedSeq = 0;
};

struct Stored {
    Uses uses;
    std::map<quint64, QByteArray> rows; // those that are not folded, by seq
};

segments::BlobTable tableOn(Connection& connection);
QByteArray encodeSheet(RowId id, quint64 seq, QByteArrayView row, qsizetype offset);
QByteArray encodeMark(quint64 foldedSeq);

// The table need not exist. Returns Damaged if a seal is broken, or if a row lacks a part.
[[nodiscard]] Result<Stored> load(Connection& connection);

} // namespace ringmaster::sheets
