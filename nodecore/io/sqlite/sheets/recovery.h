// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the end of a journal whose rows are partly in the main database and partly on sheets.
//
// A crash may leave any part of the sheets that were not synced. The journal is therefore the rows that
// follow the mark without a gap. A gap is damage if a later row proves that the missing one was synced.
#pragma once

#include "nodecore/io/sqlite/sheets/mark.h"

#include <map>

namespace ringmaster::sheets {

// What the writer must know of the sheet file of an earlier process.
struct Recovery {
    std::optional<Mark::Content> mark;
    quint64 lastSeq = 0; // of the journal
    // The newest rows, by seq. They could be read, but nothing proves that they are on the disk.
    std::map<quint64, QByteArray> unsynced;
    // A sheet is broken, or a row is missing before a later one. So an acknowledged row may be lost.
    bool mayHaveLost = false;
};

// Adds the rows on sheets to `journal`, which has those of the main database, by seq. syncedSeq: the highest
// seq in the main database. Changes no file. Returns Damaged if a synced row is missing, or more than a few
// pages. `journal` then also has the rows behind the gap, for a rebuild.
[[nodiscard]] Result<Recovery> recover(Connection& database, const QString& sheetPath, quint64 syncedSeq,
                                       std::map<quint64, QByteArray>& journal);

} // namespace ringmaster::sheets
