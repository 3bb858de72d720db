// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/writer.h"

namespace ringmaster {

using std::chrono::milliseconds;

namespace {

SqliteStoreOptions withDefaults(SqliteStoreOptions options)
{
    if (!options.now)
        options.now = [] { return std::chrono::steady_clock::now(); };
    options.sheets.hasThread &= options.hasThread;
    return options;
}

} // namespace

Writer::Writer(const SqliteStoreOptions& options, Start start, Mailbox& mailbox, VolumeRoom& volume,
               CommitMark& commitMark)
    : m_options(withDefaults(options))
    , m_paths(options.directory)
    , m_mailbox(mailbox)
    , m_volume(volume)
    , m_commitMark(commitMark)
    , m_start(std::move(start))
    , m_nextSeq(m_start.nextSeq)
{}

Writer::~Writer()
{
    m_mayClose.set_value();
    if (m_thread.joinable())
        m_thread.join();
    closeConnection(); // for a writer without a thread
}

Result<void> Writer::start()
{
    if (!m_options.hasThread)
        return open();
    m_thread = std::thread([this] { run(); });
    return m_opened.get_future().get();
}

void Writer::run()
{
    const Result<void> opened = open();
    m_opened.set_value(opened);
    if (!opened)
        return closeConnection();
    while (work(patience())) {
    }
    finish();
    m_done.set_value();
    m_mayClose.get_future().wait();
    closeConnection();
}

void Writer::waitUntilDone()
{
    if (m_options.hasThread)
        return m_done.get_future().wait();
    while (work(milliseconds(0))) {
    }
    finish();
}

Result<void> Writer::open()
{
    Result<Workspace> opened = Workspace::open(m_paths.database, m_options, *m_start.manifest, m_volume);
    if (!opened)
        return std::unexpected(opened.error());
    Workspace& workspace = m_workspace.emplace(std::move(*opened));
    m_sheets.emplace(sheets::Committer::Settings{.path = m_paths.sheets,
                                                 .sheets = m_options.sheets,
                                                 .commitMark = &m_commitMark,
                                                 .syncEachCommit = m_options.durability == Durability::Fsync},
                     sheets::Supervisor::Database{*workspace.connection, *workspace.tables, workspace.log},
                     m_mailbox);
    if (Result<void> secured = m_sheets->secure(std::exchange(m_start.sheets, {})); !secured)
        return secured;
    m_lastGroup = m_lastCheckpoint = m_options.now();
    m_folds.emplace(m_options, workspace, std::move(m_start.slots), std::move(m_start.journal));
    m_merges.emplace(m_options, workspace).review(room());
    m_volume.holdAtOpening(bytesToHold(0), *m_workspace->freePages); // before another process takes the space
    return {};
}

bool Writer::work(std::optional<milliseconds> patience)
{
    bool isBusy = false;
    if (m_sheets->isDelegating()) {
        isBusy = takeOver(m_sheets->await(patience));
        patience = milliseconds(0); // for a group that the committer has put back
    }
    if (!m_sheets->isDelegating()) {
        Mailbox::Taken taken =
            m_options.hasThread ? m_pacer.take(m_mailbox, patience) : m_mailbox.take(patience);
        if (taken.stopping)
            return false;
        if (!taken.batches.empty()) {
            commit(std::move(taken.batches));
            delegateCommits();
            isBusy = true;
        }
    }
    if (isBusy)
        m_lastGroup = m_options.now(); // after the commit, because a slow one is no pause
    workBetween(!isBusy);
    m_wasIdle = !isBusy;
    return true;
}

bool Writer::takeOver(sheets::Committer::Report report)
{
    for (CommittedRow& row : report.rows)
        remember(std::move(row));
    m_sheetsWritten += report.sheetsWritten;
    if (report.error)
        m_sheets->retire(m_options.now());
    // If only the sheets have found no space, the main database may still take the group.
    if (report.error && report.error->code != ErrorCode::ReadOnly)
        fail(*report.error);
    else if (report.sheetsWritten > 0)
        checkReserve(0);
    return report.sheetsWritten > 0 || !report.rows.empty();
}

void Writer::closeConnection()
{
    m_sheets.reset();
    m_merges.reset();
    m_folds.reset();
    m_workspace.reset();
}

void Writer::commit(std::vector<PendingBatch> batches)
{
    const auto [bytes, storesValue, needsSync] = journalRowOf(batches);
    quint64 seq = 0;
    if (!bytes.isEmpty()) {
        if (Result<void> room = checkRoom(storesValue, bytes.size()); !room)
            return fail(room.error(), std::move(batches));
        const bool isSynced = needsSync || m_options.durability == Durability::Fsync || m_sheets->hasMark();
        Result<void> done = appendToJournal(bytes, isSynced);
        if (!done && done.error().code == ErrorCode::ReadOnly && m_state == State::Full) {
            // The log has used all its blocks. After a checkpoint it starts at its beginning again.
            done = tryCheckpoint();
            if (done)
                done = checkRoom(storesValue, bytes.size());
            if (done)
                done = appendToJournal(bytes, isSynced);
        }
        if (!done)
            return fail(done.error(), std::move(batches));
        seq = m_nextSeq;
        CommittedRow row = takeCommittedRow(batches, seq, bytes.size());
        m_commitMark.advance(row);
        remember(std::move(row));
    }
    m_mailbox.post({WriterEvent::Kind::Committed, std::move(batches), seq, {}});
}

Result<void> Writer::appendToJournal(const QByteArray& row, bool isSynced)
{
    const Result<void> set = m_workspace->log.setSync(isSynced ? WriteAheadLog::Sync::EachCommit
                                                               : WriteAheadLog::Sync::AtCheckpoints);
    return set ? m_workspace->tables->appendJournal(m_nextSeq, row) : set;
}

void Writer::delegateCommits()
{
    if (room() != Room::Ample)
        return;
    if (const auto delegated = m_sheets->delegate(m_nextSeq, m_options.now()); !delegated)
        pauseOrFail(delegated.error());
}

void Writer::remember(CommittedRow row)
{
    m_nextSeq = row.seq + 1;
    m_sheets->addLoad(row.bytes, m_options.now());
    m_merges->addLoad(row.bytes, row.bytesToFree);
    if (const qint64 logged = row.bytes + 2 * m_workspace->freePages->pageBytes(); row.sheets == 0)
        m_workspace->log.count({logged, logged});
    m_folds->add(std::move(row));
}

void Writer::checkpointIfDue()
{
    const bool isShortOneDue = m_workspace->log.likelyBytes() >= m_options.checkpointBytes / 4 &&
                               m_options.now() - m_lastCheckpoint >= m_options.checkpointInterval;
    if (m_state != State::Failed && (m_workspace->log.isLong() || (isShortOneDue && m_state == State::Ok)))
        checkpoint();
}

void Writer::checkpoint()
{
    // On a full disk the log only stays longer.
    if (const Result<void> done = tryCheckpoint(); !done && done.error().code != ErrorCode::ReadOnly)
        fail(done.error());
}

Result<void> Writer::tryCheckpoint()
{
    // On a full disk, also return the log's reserve.
    const bool isCut = m_state == State::Full && m_volume.isLogWorthCutting();
    const Result<bool> done = m_workspace->log.checkpoint(isCut ? WriteAheadLog::Checkpoint::TruncatesLogFile
                                                                : WriteAheadLog::Checkpoint::KeepsLogFile);
    m_lastCheckpoint = m_options.now(); // shared_volume_test takes the freed blocks during this call
    m_volume.holdAgain(bytesToHold(0), *m_workspace->freePages);
    return done.transform([](bool) {});
}

void Writer::fail(const Error& error, std::vector<PendingBatch> batches)
{
    const bool full = error.code == ErrorCode::ReadOnly;
    m_state = full ? State::Full : State::Failed;
    // The owner takes back all batches that have no result, so the committer must not have any. It can have
    // rows only if the failure is final, and then nothing is folded any more.
    m_sheets->retire(m_options.now());
    if (error.code == ErrorCode::Damaged)
        m_mailbox.post({WriterEvent::Kind::Damaged, {}, 0, error});
    // Report every error except a full disk as a failure of this node.
    const Error told{full ? ErrorCode::ReadOnly : ErrorCode::Internal, error.message};
    m_mailbox.post({WriterEvent::Kind::Failed, std::move(batches), 0, told});
}

void Writer::finish()
{
    if (m_state != State::Ok)
        return;
    m_sheets->retire(m_options.now()); // the committer has paused and reported
    for (m_folds->begin(); m_folds->isRunning(); m_folds->begin()) {
        Result<void> stepped = stepFold();
        if (stepped && m_workspace->log.isLong())
            stepped =
                m_workspace->log.checkpoint(WriteAheadLog::Checkpoint::KeepsLogFile).transform([](bool) {});
        if (!stepped)
            return stopAfter(stepped.error()); // the journal contains everything
    }
    if (Result<void> dropped = m_sheets->canDrop() ? m_sheets->drop() : Result<void>(); !dropped)
        return stopAfter(dropped.error());
    const Result<bool> isComplete = m_workspace->log.checkpoint(WriteAheadLog::Checkpoint::TruncatesLogFile);
    if (!isComplete)
        return stopAfter(isComplete.error());
    m_isAllSynced = *isComplete;
}

// Nothing is lost yet. But closing the last writing connection would repeat the failed operation and then
// delete the log; see hasFailed().
void Writer::stopAfter(const Error& error)
{
    if (error.code != ErrorCode::ReadOnly)
        m_state = State::Failed;
}

} // namespace ringmaster
