// SPDX-License-Identifier: GPL-3.0-or-later
// Moves the journal into the keyed table, in short steps, so that commits can run in between.
//
// A step is a transaction. First the newest version of each record is written, in key order. Then the slots
// get their new summaries, with the number of the last journal row that they include. Finally the journal
// rows are deleted, oldest first. The process may end between any two steps: writing records again changes
// nothing, the numbers show which rows the summaries include, and the remaining journal rows still contain
// the newest versions.
#pragma once

#include "nodecore/sqlite/tables/fold_buffer.h"
#include "nodecore/sqlite/tables/keyed_tables.h"

#include <deque>

namespace ringmaster {

class Fold {
public:
    // buffer: not empty. slots: the summaries as the slots table contains them; the fold changes them
    // as it advances. They must outlive the fold.
    Fold(FoldBuffer buffer, std::vector<SlotSummary>& slots);
    Fold(const Fold&) = delete;
    Fold& operator=(const Fold&) = delete;

    // Processes about `most` rows. Returns true if everything is done. After an error nothing of this step is
    // stored, and it may be repeated.
    [[nodiscard]] Result<bool> step(KeyedTables& tables, size_t most);

    quint64 lastSeq() const { return m_buffer.lastSeq(); }
    // Approximate size of the records that are not in the keyed table yet.
    qsizetype bytesLeft() const;
    // How many rows step() has to process to fold about this many bytes of the journal.
    double rowsFor(qsizetype journalBytes) const;
    // Estimates how much step() adds to the write-ahead log for each row, if the records are scattered like
    // those of the table: the whole fold then rewrites each page once.
    qint64 logBytesPerRow(qint64 databaseBytes) const;

private:
    // Position of the fold.
    struct Progress {
        size_t record = 0; // in m_sorted
        size_t group = 0;
        size_t row = 0;
    };
    void sortNextBucket();
    Result<void> advance(KeyedTables& tables, Progress& progress, size_t most);
    Result<size_t> putRecords(KeyedTables& tables, Progress& progress, size_t most);
    Result<size_t> putSlots(KeyedTables& tables, Progress& progress, size_t most) const;
    Result<void> removeRows(KeyedTables& tables, Progress& progress, size_t most) const;

    FoldBuffer m_buffer; // without the buckets that were sorted
    std::vector<SlotSummary>& m_slots;
    const size_t m_allChanges;
    const size_t m_allRows;       // an estimate of what all steps process together
    size_t m_nextBucket = 0;      // those before it were sorted
    std::deque<Change> m_sorted;  // newest versions that are not stored yet, in key order
    std::vector<size_t> m_groups; // groups of slots that have changed, ascending
    Progress m_progress;
};

} // namespace ringmaster
