// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/writer.h"

namespace ringmaster {

using std::chrono::milliseconds;

Writer::Writer(Settings settings, Start start, Mailbox& mailbox, VolumeRoom& room)
    : m_settings(std::move(settings))
    , m_mailbox(mailbox)
    , m_room(room)
    , m_manifest(std::move(start.manifest))
    , m_recovery(std::move(start.sheets))
    , m_slots(std::move(start.slots))
    , m_buffer(std::move(start.journal))
    , m_nextSeq(start.nextSeq)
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
    if (!m_settings.hasThread)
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
    if (m_settings.hasThread)
        return m_done.get_future().wait();
    while (work(milliseconds(0))) {
    }
    finish();
}

Result<void> Writer::open()
{
    Result<std::unique_ptr<Connection>> connection = openConnection();
    if (!connection)
        return tl::make_unexpected(connection.error());
    m_connection = std::move(*connection);
    if (Result<void> secured = m_sheets->secure(std::exchange(m_recovery, {})); !secured)
        return secured;
    m_lastGroup = m_lastCheckpoint = m_settings.now();
    m_load.assumeHeavy(m_lastGroup); // a node that starts has to catch up
    reviewUpkeep();
    m_databaseBytes = m_freePages->databaseBytes();
    m_room.holdAtOpening(bytesToHold(0), *m_freePages); // before another process takes the space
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
            m_settings.hasThread ? m_pacer.take(m_mailbox, patience) : m_mailbox.take(patience);
        if (taken.stopping)
            return false;
        if (!taken.batches.empty()) {
            commit(std::move(taken.batches));
            delegateCommits();
            isBusy = true;
        }
    }
    if (isBusy)
        m_lastGroup = m_settings.now(); // after the commit, because a slow one is no pause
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
        m_sheets->retire(m_settings.now());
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
    m_upkeep.reset();
    m_editor.reset();
    m_log.reset();
    m_freePages.reset();
    m_tables.reset();
    m_connection.reset();
}

Result<std::unique_ptr<Connection>> Writer::openConnection()
{
    Result<std::unique_ptr<Connection>> opened =
        Connection::open(m_settings.path, Connection::Access::ReadWrite);
    if (!opened)
        return opened;
    QStringList statements{
        // A fold passes each page once, so a larger cache would only be slower to search.
        QStringLiteral("PRAGMA cache_size=-2048"),
        // Debian's SQLite overwrites deleted data by default, so each deleted journal row would be written to
        // the log again.
        QStringLiteral("PRAGMA secure_delete=0"),
        // Cutting the log also frees the blocks that it has reserved, so stay well above that size.
        QStringLiteral("PRAGMA journal_size_limit=%1")
            .arg(2 * m_settings.checkpointBytes + m_settings.reserveBytes),
    };
    if (m_settings.maxPages > 0)
        statements.append(QStringLiteral("PRAGMA max_page_count=%1").arg(m_settings.maxPages));
    // Check that the write lock is available.
    statements << QStringLiteral("BEGIN IMMEDIATE") << QStringLiteral("ROLLBACK");
    for (const QString& statement : std::as_const(statements)) {
        if (Result<void> done = (*opened)->execute(statement); !done)
            return tl::make_unexpected(done.error());
    }
    Result<std::unique_ptr<KeyedTables>> tables = KeyedTables::on(**opened);
    if (!tables)
        return tl::make_unexpected(tables.error());
    Result<std::unique_ptr<FreePages>> freePages = FreePages::of(**opened, **tables, m_settings.foldBytes);
    if (!freePages)
        return tl::make_unexpected(freePages.error());
    Result<std::unique_ptr<segments::Editor>> editor = segments::Editor::on(**opened, **tables, *m_manifest);
    if (!editor)
        return tl::make_unexpected(editor.error());
    m_tables = std::move(*tables);
    m_freePages = std::move(*freePages);
    m_editor = std::move(*editor);
    m_log.emplace(**opened, m_room, m_settings.checkpointBytes, m_settings.reserveBytes);
    m_sheets.emplace(sheets::Committer::Settings{.path = m_settings.sheetPath,
                                                 .sheets = m_settings.sheets,
                                                 .commitMark = m_settings.commitMark,
                                                 .syncEachCommit = m_settings.syncEachCommit},
                     sheets::Supervisor::Database{**opened, *m_tables, *m_log}, m_mailbox);
    m_upkeep.emplace(**opened, *m_editor, *m_log, m_settings.stepBytes);
    return opened;
}

void Writer::commit(std::vector<PendingBatch> batches)
{
    const auto [bytes, storesValue, needsSync] = journalRowOf(batches);
    quint64 seq = 0;
    if (!bytes.isEmpty()) {
        if (Result<void> room = checkRoom(storesValue, bytes.size()); !room)
            return fail(room.error(), std::move(batches));
        const bool isSynced = needsSync || m_settings.syncEachCommit || m_sheets->hasMark();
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
        m_settings.commitMark->advance(row);
        remember(std::move(row));
    }
    m_mailbox.post({WriterEvent::Kind::Committed, std::move(batches), seq, {}});
}

Result<void> Writer::appendToJournal(const QByteArray& row, bool isSynced)
{
    const Result<void> set =
        m_log->setSync(isSynced ? WriteAheadLog::Sync::EachCommit : WriteAheadLog::Sync::AtCheckpoints);
    return set ? m_tables->appendJournal(m_nextSeq, row) : set;
}

// Until there is a boundary, a release that knows no sheets may open the store.
void Writer::delegateCommits()
{
    if (m_editor->manifest().boundary && hasAmpleRoom())
        m_sheets->delegate(m_nextSeq, m_settings.now()).or_else([this](const Error& error) {
            pauseOrFail(error);
        });
}

void Writer::remember(CommittedRow row)
{
    const auto now = m_settings.now();
    const qsizetype bytesBefore = m_buffer.bytes;
    m_nextSeq = row.seq + 1;
    m_buffer.addRow(row.seq, row.bytes, row.sheets);
    paceFold(m_buffer.bytes - bytesBefore, row.sheets);
    for (const Change& change : row.changes)
        m_buffer.prefetchFor(change);
    for (Change& change : row.changes)
        m_buffer.addChange(std::move(change));
    m_bytesToFree += row.bytesToFree;
    m_load.add(row.bytes, now);
    m_sheets->addLoad(row.bytes, now);
    m_upkeep->addLoad(row.bytes + row.bytesToFree);
    if (const qint64 logged = row.bytes + 2 * m_freePages->pageBytes(); row.sheets == 0)
        m_log->count({logged, logged});
}

void Writer::checkpointIfDue()
{
    const bool isShortOneDue = m_log->likelyBytes() >= m_settings.checkpointBytes / 4 &&
                               m_settings.now() - m_lastCheckpoint >= m_settings.checkpointInterval;
    if (m_state != State::Failed && (m_log->isLong() || (isShortOneDue && m_state == State::Ok)))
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
    const bool isCut = m_state == State::Full && m_room.isLogWorthCutting();
    const Result<bool> done = m_log->checkpoint(isCut ? WriteAheadLog::Checkpoint::TruncatesLogFile
                                                      : WriteAheadLog::Checkpoint::KeepsLogFile);
    m_logLacksRoom = false;
    m_lastCheckpoint = m_settings.now(); // shared_volume_test takes the freed blocks during this call
    m_room.holdAgain(bytesToHold(0), *m_freePages);
    return done.map([](bool) {});
}

void Writer::fail(const Error& error, std::vector<PendingBatch> batches)
{
    const bool full = error.code == ErrorCode::ReadOnly;
    m_state = full ? State::Full : State::Failed;
    // The owner takes back all batches that have no result, so the committer must not have any. It can have
    // rows only if the failure is final, and then nothing is folded any more.
    m_sheets->retire(m_settings.now());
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
    m_sheets->retire(m_settings.now()); // the committer has paused and reported
    while (m_fold || !m_buffer.isEmpty()) {
        if (!m_fold)
            beginFold();
        Result<void> stepped = stepFold();
        if (stepped && m_fold->isDone())
            stepped = endFold();
        if (stepped && m_log->isLong())
            stepped = m_log->checkpoint(WriteAheadLog::Checkpoint::KeepsLogFile).map([](bool) {});
        if (!stepped)
            return stopAfter(stepped.error()); // the journal contains everything
    }
    if (Result<void> dropped = m_sheets->canDrop() ? m_sheets->drop() : Result<void>(); !dropped)
        return stopAfter(dropped.error());
    const Result<bool> isComplete = m_log->checkpoint(WriteAheadLog::Checkpoint::TruncatesLogFile);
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
