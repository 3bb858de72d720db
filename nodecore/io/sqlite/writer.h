// SPDX-License-Identifier: GPL-3.0-or-later
// Owns the only writing connection to the main database, on a thread of its own. Commits groups of batches as
// journal rows, and gives the time in between to a FoldScheduler and a MergeScheduler; groups have priority.
//
// Under load the writer leaves the commits to a committer (sheets/committer.h), and only folds their rows.
//
// The store is full if less space than a reserve is free, or if the database file cannot reserve the space
// that it will need (sqlite/tables/volume_room.h). The owner is told, and passes on no more batches that
// store values. The reserve is for deletes and for the folds that free their space. A group that finds no
// space at all is refused. The writer regularly checks whether there is space again. Any other failure is
// final: after a failed sync the content of the disk is unknown, and repeating the sync would not help,
// because the kernel may have dropped the pages that it could not write.
//
// Without a thread, the owner runs the same steps explicitly, for simulations.
#pragma once

#include "nodecore/io/sqlite/opening.h"
#include "nodecore/io/sqlite/sheets/supervisor.h"
#include "nodecore/io/sqlite/upkeep/fold_scheduler.h"
#include "nodecore/io/sqlite/upkeep/merge_scheduler.h"

#include <atomic>
#include <future>
#include <thread>

namespace ringmaster {

class Writer {
public:
    // The state of the database when it was opened.
    struct Start {
        std::vector<SlotSummary> slots; // from the slots table
        std::shared_ptr<segments::SharedManifest> manifest;
        FoldBuffer journal;
        sheets::Recovery sheets;
        quint64 nextSeq = 1;
    };

    // Only the writer may use `volume` and `commitMark` while it exists.
    Writer(const SqliteStoreOptions& options, Start start, Mailbox& mailbox, VolumeRoom& volume,
           CommitMark& commitMark);
    // Ends the thread, which closes its connection. Call Mailbox::stop() first.
    ~Writer();

    // Starts the thread. Returns when the database is open for writing, or the error if that failed.
    [[nodiscard]] Result<void> start();
    quint64 sheetsWritten() const { return m_sheetsWritten; }
    // See StoreHealth.
    bool isNearlyFull() const { return m_isNearlyFull; }
    bool isReserveLow() const { return m_isReserveLow; }
    // Raises the schema after the next commit that leaves room for it. See Store::finalizeFormat().
    void finalizeFormat() { m_wantsPatches = true; }
    bool takesPatches() const { return m_takesPatches; }
    // For a writer without a thread: commits the next group, if there is one, and does some background work.
    void step() { work(std::chrono::milliseconds(0)); }
    // Waits until everything is committed, reported and folded. The connection remains open until the writer
    // is destroyed, so that readers can be closed before it.
    void waitUntilDone();
    // Valid after waitUntilDone().
    bool hasFailed() const { return m_state == State::Failed; }
    // Valid after waitUntilDone(): everything committed is in the database file and synced.
    bool isAllSynced() const { return m_isAllSynced; }

private:
    enum class State { Ok, Full, Failed };

    void run();
    Result<void> open();
    bool work(std::optional<std::chrono::milliseconds> patience); // returns false if the writer must stop
    bool takeOver(sheets::Committer::Report report);              // returns true if there were commits
    void closeConnection();
    void commit(std::vector<PendingBatch> batches);
    Result<void> appendToJournal(const QByteArray& row, bool isSynced);
    void delegateCommits();
    void remember(CommittedRow row);
    bool wantsShortCheckpoint() const;
    void checkpointIfDue();
    void checkpoint();
    Result<void> tryCheckpoint();
    void fail(const Error& error, std::vector<PendingBatch> batches = {});
    void finish();
    void stopAfter(const Error& error);

    // Work between commits
    std::optional<std::chrono::milliseconds> patience() const;
    void reviewSheets();
    void raiseSchema();
    void workBetween(bool idle);
    void foldWhatIsDue();
    Result<void> stepFold();
    void mergeWhatIsDue();
    void giveBackPages();
    void shrinkFile();
    void pauseOrFail(const Error& error);

    // Free space on the disk
    Room room() const;
    void checkReserve(qsizetype rowBytes);
    void reviewReserve();
    bool hasRoomForValues(qint64 freeBytes, qsizetype rowBytes);
    qint64 bytesToHold(qsizetype rowBytes) const;
    Error almostFull() const;
    Result<void> checkRoom(bool storesValue, qsizetype rowBytes);
    bool isCheckpointWorthwhile();
    qint64 surplusFileBytes(); // by which a checkpoint would shorten the database file
    void tryToRecover();
    Result<void> probe();

    const SqliteStoreOptions m_options; // `now` is set
    const StorePaths m_paths;
    Mailbox& m_mailbox;
    VolumeRoom& m_volume;
    CommitMark& m_commitMark;
    std::atomic<quint64> m_sheetsWritten = 0;
    std::atomic<bool> m_isNearlyFull = false;
    std::atomic<bool> m_isReserveLow = false;
    std::atomic<bool> m_wantsPatches = false;
    std::atomic<bool> m_takesPatches = false;
    std::promise<Result<void>> m_opened;
    std::promise<void> m_done;
    std::promise<void> m_mayClose;
    std::thread m_thread;

    // Used only by the thread:
    Start m_start; // open() takes all but the manifest
    std::optional<Workspace> m_workspace;
    std::optional<FoldScheduler> m_folds;
    std::optional<MergeScheduler> m_merges;
    std::optional<sheets::Supervisor> m_sheets;
    CommitPacer m_pacer;
    std::chrono::steady_clock::time_point m_lastGroup;
    std::chrono::steady_clock::time_point m_lastCheckpoint;
    bool m_mustShrink = false; // the file still has pages or blocks that it does not need
    bool m_wasIdle = false;    // the last wait ended without a group
    std::chrono::steady_clock::time_point m_noFoldBefore;   // after a fold that found the disk full
    std::chrono::steady_clock::time_point m_noRaiseBefore;  // of the schema, after an attempt
    std::chrono::steady_clock::time_point m_nextSpaceCheck; // next check whether a full disk has space again
    quint64 m_nextSeq;
    State m_state = State::Ok;
    bool m_isAllSynced = false;
};

} // namespace ringmaster
