// SPDX-License-Identifier: GPL-3.0-or-later
// The data that a store needs from its database before it can serve: the summaries and the journal.
#pragma once

#include "nodecore/io/sqlite/sheets/recovery.h"
#include "nodecore/io/sqlite/tables/change.h"
#include "nodecore/io/sqlite/tables/connection.h"
#include "nodecore/io/sqlite/tables/loading.h"

namespace ringmaster {

struct LoadedStore {
    struct JournalRow {
        quint64 seq = 0;
        qsizetype bytes = 0;
        std::vector<Change> changes;
    };
    std::vector<SlotSummary> slots;  // by slot, from the slots table
    std::vector<quint64> groupSeqs;  // by group: the last journal row that its summaries include
    std::vector<JournalRow> journal; // ascending
    sheets::Recovery sheets;
    quint64 nextSeq = 1;  // larger than all numbers in the database
    bool hasGaps = false; // rows of the journal are missing; only with Loading::WhatIsLeft

    // True if `slots` needs no update for this change of the row. An interrupted fold may have added it.
    bool isSummedUp(const JournalRow& row, const Change& change) const;
    // Returns `slots` with the journal applied.
    std::vector<SlotSummary> summaries() const;
};

// Changes nothing. Returns Damaged if anything cannot be read or is inconsistent.
//
// Patches are applied. To bound the memory, a change loses its bytes when a later patch of its record uses
// them. A patch with a damaged base gives damagedBytes().
[[nodiscard]] Result<LoadedStore> loadStore(Connection& connection, const QString& sheetPath,
                                            Loading loading = Loading::Whole);

} // namespace ringmaster
