// SPDX-License-Identifier: GPL-3.0-or-later
// Owns the only writing connection to the main database, on a thread of its own. Commits groups of batches as
// journal rows, and folds the journal and merges segments in between; groups have priority. While groups keep
// coming, a fold advances only a little faster than the journal grows, so that its cost is spread evenly over
// all commits.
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

#include "nodecore/io/sqlite/sheets/supervisor.h"
#include "nodecore/io/sqlite/upkeep/fold.h"
#include "nodecore/io/sqlite/upkeep/load_gauge.h"
#include "nodecore/io/sqlite/upkeep/upkeep.h"

#include <atomic>
#include <future>
#include <thread>

namespace ringmaster {

class Writer {
public:
    struct Settings {
        QString path;
        bool hasThread = true;
        bool syncEachCommit = true;
        int maxPages = 0;           // maximum size of the file; 0: no limit
        qsizetype foldBytes = 0;    // see SqliteStoreOptions
        size_t foldStep = 0;        // see SqliteStoreOptions
        qint64 stepBytes = 0;       // see SqliteStoreOptions
        qint64 checkpointBytes = 0; // the log (WAL) is copied to the database file when it reaches this size
        qint64 reserveBytes = 0;    // no values are stored if less than this is free
        CommitMark* commitMark = nullptr; // required; must outlive the writer
        QString sheetPath;
        sheets::SheetOptions sheets;
        std::chrono::milliseconds checkpointInterval{0}; // see SqliteStoreOptions
        std::chrono::milliseconds idleBeforeUpkeep{0};
        std::chrono::milliseconds recoveryInterval{1000};
        std::function<std::chrono::steady_clock::time_point()> now; // called on the writer's thread
    };
    // The state of the database when it was opened.
    struct Start {
        std::vector<SlotSummary> slots; // from the slots table
        std::shared_ptr<segments::SharedManifest> manifest;
        FoldBuffer journal;
        sheets::Recovery sheets;
        quint64 nextSeq = 1;
    };

    // Only the writer may use `room` while it exists.
    Writer(Settings settings, Start start, Mailbox& mailbox, VolumeRoom& room);
    // Ends the thread, which closes its connection. Call Mailbox::stop() first.
    ~Writer();

    // Starts the thread. Returns when the database is open for writing, or the error if that failed.
    [[nodiscard]] Result<void> start();
    // Takes effect with the next group.
    void allowSegments() { m_allowsSegments = true; }
    quint64 sheetsWritten() const { return m_sheetsWritten; }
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
    Result<std::unique_ptr<Connection>> openConnection();
    void commit(std::vector<PendingBatch> batches);
    Result<void> appendToJournal(const QByteArray& row, bool isSynced);
    void delegateCommits();
    void remember(CommittedRow row);
    void checkpointIfDue();
    void checkpoint();
    Result<void> tryCheckpoint();
    void fail(const Error& error, std::vector<PendingBatch> batches = {});
    void finish();
    void stopAfter(const Error& error);

    // writer_background.cpp
    std::optional<std::chrono::milliseconds> patience() const;
    void reviewSheets();
    void workBetween(bool idle);
    void beginFold();
    qsizetype foldSize() const;                          // of m_buffer, at which the next fold begins
    void paceFold(qsizetype newBytes, size_t newSheets); // of the journal
    void foldWhatIsDue(bool isUnpaced);
    Result<void> stepFold();
    void foldOnce();
    Result<void> endFold();
    void reviewUpkeep();
    void keepUp();
    void giveBackPages();
    void shrinkFile();
    void pauseOrFail(const Error& error);

    // writer_room.cpp
    bool hasAmpleRoom() const;
    void checkReserve(qsizetype rowBytes);
    bool hasRoomForValues(qint64 freeBytes, qsizetype rowBytes);
    qint64 bytesToHold(qsizetype rowBytes) const;
    Error almostFull() const;
    Result<void> checkRoom(bool storesValue, qsizetype rowBytes);
    bool isCheckpointWorthwhile();
    qint64 surplusFileBytes(); // by which a checkpoint would shorten the database file
    void tryToRecover();
    Result<void> probe();

    const Settings m_settings;
    Mailbox& m_mailbox;
    VolumeRoom& m_room;
    const std::shared_ptr<segments::SharedManifest> m_manifest;
    std::atomic<bool> m_allowsSegments = false;
    std::atomic<quint64> m_sheetsWritten = 0;
    std::promise<Result<void>> m_opened;
    std::promise<void> m_done;
    std::promise<void> m_mayClose;
    std::thread m_thread;

    // Used only by the thread:
    std::unique_ptr<Connection> m_connection;
    std::unique_ptr<KeyedTables> m_tables;
    std::unique_ptr<FreePages> m_freePages;
    std::optional<WriteAheadLog> m_log;
    std::unique_ptr<segments::Editor> m_editor;
    std::optional<segments::Upkeep> m_upkeep;
    sheets::Recovery m_recovery; // until the database is open
    std::optional<sheets::Supervisor> m_sheets;
    CommitPacer m_pacer;
    std::chrono::steady_clock::time_point m_lastGroup;
    std::chrono::steady_clock::time_point m_lastCheckpoint;
    std::chrono::steady_clock::time_point m_noUpkeepBefore; // after a step that found the disk full
    std::vector<SlotSummary> m_slots;
    FoldBuffer m_buffer; // journal rows that are not part of a fold yet
    std::optional<Fold> m_fold;
    qint64 m_databaseBytes = 0; // when the last fold began
    double m_rowsDue = 0;       // for m_fold to keep its pace; negative: ahead
    LoadGauge m_load;
    bool m_mustShrink = false;   // the file still has pages or blocks that it does not need
    bool m_logLacksRoom = false; // background work has found no space since the last checkpoint
    bool m_wasIdle = false;      // the last wait ended without a group
    std::chrono::steady_clock::time_point m_noFoldBefore;   // after a fold that found the disk full
    std::chrono::steady_clock::time_point m_nextSpaceCheck; // next check whether a full disk has space again
    quint64 m_nextSeq;
    qint64 m_bytesToFree = 0; // by folding m_buffer
    State m_state = State::Ok;
    bool m_isAllSynced = false;
};

} // namespace ringmaster
