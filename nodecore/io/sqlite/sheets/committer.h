// SPDX-License-Identifier: GPL-3.0-or-later
// Commits groups of batches to the sheet file, on a thread of its own, so that no commit waits for a fold, a
// merge or a checkpoint.
//
// The committer and the writer never use the mailbox at the same time. The writer passes it on with resume().
// The committer pauses when a group does not fit or fails, and puts that group back. The writer learns of a
// row only when the row is synced: the main database must never be ahead of the sheet file on the disk.
//
// All functions are for the writer's thread.
#pragma once

#include "nodecore/io/sqlite/commit_pacer.h"
#include "nodecore/io/sqlite/folder/commit_mark.h"
#include "nodecore/io/sqlite/sheets/sheet_file.h"
#include "nodecore/io/sqlite/sheets/sheet_options.h"

#include <thread>

namespace ringmaster::sheets {

class Committer {
public:
    struct Settings {
        QString path;
        SheetOptions sheets;
        CommitMark* commitMark = nullptr; // required; passes between the threads with the mailbox
        bool syncEachCommit = true;
    };
    // What has happened since the last report.
    struct Report {
        std::vector<CommittedRow> rows; // ascending
        size_t sheetsWritten = 0;       // in a relaxed store also for rows that are not synced yet
        bool isPaused = false;          // all rows are reported, unless a sync has failed
        std::optional<Error> error;     // the file must not be used again
    };

    // Begins to create the file.
    Committer(Settings settings, Mailbox& mailbox);
    // REQUIRES: paused. Leaves the file, even an unfinished one.
    ~Committer();
    Committer(const Committer&) = delete;
    Committer& operator=(const Committer&) = delete;

    // A random number, which is also in the file.
    quint64 fileId() const { return m_fileId; }
    // True if the file could not be created.
    bool hasGivenUp();
    // True if the file is complete, is on the disk, and has room.
    bool canResume();
    // REQUIRES: paused, canResume(), and all rows before nextSeq are on the disk.
    void resume(quint64 nextSeq);
    // Waits for a commit, and then a moment for further ones. Without `patience`, as long as necessary.
    Report await(std::optional<std::chrono::milliseconds> patience);
    // Makes the committer pause, and waits for that.
    Report recall();
    // The oldest sheets may be overwritten, because their fold is on the disk.
    void release(size_t sheets);

private:
    enum class State { Creating, GivenUp, Paused, Running };

    void run();
    void createFile();
    Result<void> fillFile();
    bool awaitRunning();               // returns false if the thread must end
    void workOn(Mailbox::Taken taken); // may pause
    Result<void> commit(std::vector<PendingBatch>& batches);
    bool hasRoomFor(const std::vector<PendingBatch>& batches);
    Result<void> sync();
    void handOver(size_t sheetsWritten, size_t sheetsSaved = 0);
    void pause(std::optional<Error> error);
    bool isReportDue() const;
    Report takeReport();

    const Settings m_settings;
    Mailbox& m_mailbox;
    const quint64 m_fileId;

    std::mutex m_mutex;
    std::condition_variable m_changed;
    // Guarded by m_mutex:
    State m_state = State::Creating;
    bool m_isRecalled = false;
    bool m_ends = false;
    Report m_report;
    size_t m_awaitedSheets = 0; // while await() runs
    size_t m_backlog = 0;       // sheets of the rows that are not reported yet
    size_t m_freeSheets;

    // Used by the thread, or by the writer's while the committer is paused:
    std::unique_ptr<SheetFile> m_file;
    quint64 m_nextSeq = 0;
    quint64 m_syncedSeq = 0;
    size_t m_unsyncedSheets = 0;
    std::vector<CommittedRow> m_rows; // that are not in m_report yet

    std::thread m_thread;
};

} // namespace ringmaster::sheets
