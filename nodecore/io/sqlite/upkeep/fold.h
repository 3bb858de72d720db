// SPDX-License-Identifier: GPL-3.0-or-later
// Moves the journal into segments and the keyed table, in short steps, so that commits can run in between.
//
// A step is a transaction. First the newest version of each record is written, in key order. Then the slots
// get their new summaries, with the number of the last journal row that they include. Finally the journal
// rows are deleted, oldest first. The process may end between any two steps: writing records again changes
// nothing, the numbers show which rows the summaries include, and the remaining journal rows still contain
// the newest versions.
#pragma once

#include "nodecore/io/sqlite/segments/editor.h"
#include "nodecore/io/sqlite/upkeep/fold_buffer.h"

#include <deque>

namespace ringmaster {

class Fold {
public:
    struct FileSize {
        qint64 pageBytes = 0;
        qint64 databaseBytes = 0;
    };
    // An amount of work. A row is a record, a group of slots, or 4 KiB of a value or of the journal.
    struct Work {
        size_t rows = 0;
        qint64 logBytes = 0;       // an estimate of what the work adds to the write-ahead log
        size_t rowsInSegments = 0; // of `rows`. They share their pages, so only logBytes limits them
    };
    // Called in the transaction that deletes the journal's rows up to seq.
    using MarkFolded = std::function<Result<void>(quint64 seq)>;

    // buffer: not empty. slots: the summaries as the slots table contains them; the fold changes them
    // as it advances. They must outlive the fold.
    Fold(FoldBuffer buffer, std::vector<SlotSummary>& slots, FileSize file);
    Fold(const Fold&) = delete;
    Fold& operator=(const Fold&) = delete;

    // Works until one of the two limits is reached, and returns the work done: at least one row, and up to
    // one record beyond the limits. After an error nothing of this step is stored, and it may be repeated.
    [[nodiscard]] Result<Work> step(segments::Editor& editor, const MarkFolded& markFolded, Work limit);
    bool isDone() const { return m_progress.row == m_buffer.rows.size(); }

    quint64 lastSeq() const { return m_buffer.lastSeq(); }
    size_t sheets() const { return m_buffer.sheets; }
    // Approximate size of the records that are not folded yet.
    qsizetype bytesLeft() const;
    // How many rows step() has to process to fold about this many bytes of the journal.
    double rowsFor(qsizetype journalBytes) const;
    size_t allRows() const { return m_allRows; }

private:
    // Position of the fold.
    struct Progress {
        size_t record = 0; // in m_sorted
        size_t group = 0;
        size_t row = 0;
    };
    struct Step {
        Work limit;
        Progress reached;
        Work done = {};
        size_t tableStripe = 0; // the last one that it has written
        bool hasRoom() const
        {
            return done.rows == 0 ||
                   (done.rows - done.rowsInSegments < limit.rows && done.logBytes < limit.logBytes);
        }
    };
    void sortNextBucket();
    Result<void> putRecords(segments::Editor& editor, Step& step);
    Result<void> putSlots(KeyedTables& tables, Step& step) const;
    Result<void> removeRows(KeyedTables& tables, const MarkFolded& markFolded, Step& step) const;

    FoldBuffer m_buffer; // without the buckets that were sorted
    std::vector<SlotSummary>& m_slots;
    const FileSize m_file;
    const size_t m_allChanges;
    const qint64 m_allSideRecords;
    const size_t m_allRows;       // an estimate of what all steps process together
    size_t m_nextBucket = 0;      // those before it were sorted
    std::deque<Change> m_sorted;  // newest versions that are not stored yet, in key order
    std::vector<size_t> m_groups; // groups of slots that have changed, ascending
    Progress m_progress;
};

} // namespace ringmaster
