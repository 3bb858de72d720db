// SPDX-License-Identifier: GPL-3.0-or-later
// Collects the committed rows of the journal, decides when they are folded, and runs the steps of the fold.
//
// While rows keep coming, a fold advances only a little faster than the journal grows, so that its cost is
// spread evenly over all commits. Used by the writer's thread.
#pragma once

#include "nodecore/io/sqlite/pending_batch.h"
#include "nodecore/io/sqlite/upkeep/fold.h"
#include "nodecore/io/sqlite/upkeep/workspace.h"

namespace ringmaster {

class FoldScheduler {
public:
    // A complete fold.
    struct Folded {
        quint64 lastSeq = 0;
        size_t sheets = 0; // that held its rows
    };

    // slots: as the slots table contains them. journal: the rows that the opening has found. The options and
    // the workspace must outlive this object.
    FoldScheduler(const SqliteStoreOptions& options, Workspace& workspace, std::vector<SlotSummary> slots,
                  FoldBuffer journal);

    void add(CommittedRow row);
    // Approximate size of all that is not folded yet.
    qsizetype bytesLeft() const { return m_buffer.bytes + (m_fold ? m_fold->bytesLeft() : 0); }
    // True if the next fold must not wait until the store rests.
    bool isDue(Room room) const;
    // True if an idle writer should wake for the next fold.
    bool isWorthWaking() const;

    // Does nothing if a fold is running or the journal is empty.
    void begin();
    bool isRunning() const { return m_fold.has_value(); }
    // True if the running fold needs a step to keep its pace.
    bool isBehind() const { return m_fold && m_rowsDue > 0; }
    // Makes at least one step due.
    void hurry() { m_rowsDue = std::max(m_rowsDue, 1.0); }
    // Runs one transaction. Returns the fold if this has completed it. After an error the step may be
    // repeated. REQUIRES: isRunning().
    [[nodiscard]] Result<std::optional<Folded>> step(Room room, const Fold::MarkFolded& markFolded);

private:
    qsizetype foldSize(Room room) const; // of m_buffer, at which the next fold begins
    void pace(qsizetype newBytes, size_t newSheets);

    const SqliteStoreOptions& m_options;
    Workspace& m_workspace;
    std::vector<SlotSummary> m_slots;
    FoldBuffer m_buffer;      // rows that are not part of a fold yet
    qint64 m_bytesToFree = 0; // by folding m_buffer
    std::optional<Fold> m_fold;
    qint64 m_databaseBytes; // when the last fold began
    double m_rowsDue = 0;   // for m_fold to keep its pace; negative: ahead
};

} // namespace ringmaster
