// SPDX-License-Identifier: GPL-3.0-or-later
// Takes a sheet file through its life, and keeps the mark in step with it. Used by the writer's thread.
//
//   created   by a committer, while the writer goes on committing
//   in use    once the mark is on the disk; the committer and the writer take turns
//   retired   its committer has ended. A file of an earlier process begins here, so no write meets its damage
//   dropped   when its rows are folded: first the mark, then the file
#pragma once

#include "nodecore/io/sqlite/sheets/committer.h"
#include "nodecore/io/sqlite/sheets/recovery.h"
#include "nodecore/io/sqlite/tables/keyed_tables.h"
#include "nodecore/io/sqlite/tables/write_ahead_log.h"

namespace ringmaster::sheets {

class Supervisor {
public:
    using Time = std::chrono::steady_clock::time_point;
    // The writer's side of the main database. All of it must outlive the supervisor.
    struct Database {
        Connection& connection;
        KeyedTables& tables;
        WriteAheadLog& log;
    };

    Supervisor(Committer::Settings settings, Database database, Mailbox& mailbox);

    // Call this first. Afterwards the journal that was found is on the disk, and no leftover can join it.
    [[nodiscard]] Result<void> secure(const Recovery& found);

    // A row of this size was committed.
    void addLoad(qsizetype bytes, Time now);
    // Call this after a commit of the writer, if the store may have sheets. Creates the file if the load is
    // worth it, and passes the mailbox to the committer once the file is ready. If it cannot be created, the
    // store does without for a while. After an error of the main database, the next call tries again.
    [[nodiscard]] Result<void> delegate(quint64 nextSeq, Time now);
    // While this is true, the writer must not take groups, and must retire() before it posts a failure.
    bool isDelegating() const { return m_isDelegating; }
    // REQUIRES: isDelegating(). See Committer::await(). Call retire() after an error.
    Committer::Report await(std::optional<std::chrono::milliseconds> patience);
    bool hasCommitter() const { return m_committer != nullptr; }
    // Afterwards the file should be retired.
    Time wantedUntil() const { return m_wantedUntil; }
    // Before wantedUntil(), this also puts off the next file. Returns the committer's last report.
    Committer::Report retire(Time now);

    // While this is true, the writer must sync its own commits, because later sheets say that they are
    // synced.
    bool hasMark() const { return m_marked.has_value(); }
    // Call this in the transaction that deletes the journal's other rows up to seq: a row that outlived later
    // ones would undo them.
    [[nodiscard]] Result<void> markFolded(quint64 seq);
    // A fold of this many sheets is complete. Syncs it, and lets the committer overwrite them.
    [[nodiscard]] Result<void> foldEnded(quint64 lastSeq, size_t sheets);

    bool isRetired() const { return m_hasFile && !m_committer; }
    bool canDrop() const { return isRetired() && (!m_marked || m_marked->foldedSeq >= m_lastSeqOnSheets); }
    [[nodiscard]] Result<void> drop();

private:
    Result<void> setMark(quint64 nextSeq);
    Result<void> transactSynced(const std::function<Result<void>()>& change);
    Committer::Report noted(Committer::Report report);

    const Committer::Settings m_settings;
    const Database m_database;
    Mailbox& m_mailbox;
    Mark m_mark;
    std::optional<Mark::Content> m_marked; // as stored, but its foldedSeq is that of the last complete fold
    std::unique_ptr<Committer> m_committer;
    bool m_hasFile = false;
    bool m_isDelegating = false;
    quint64 m_lastSeqOnSheets = 0;
    size_t m_foldedSheets = 0; // whose fold is not synced yet
    qsizetype m_bytesInWindow = 0;
    Time m_windowEnds;
    Time m_wantedUntil = Time::min();
    bool m_hasLoadReturned = false;
    Time m_noFileBefore;
};

} // namespace ringmaster::sheets
