// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/writer.h"

#include "nodecore/io/os/crowding.h"

namespace ringmaster {

namespace {

using std::chrono::milliseconds;

// Only sheets that exist save anything, so they outlast the pauses of a load that comes in waves.
constexpr std::chrono::minutes keepSheetsFor{10};

} // namespace

Writer::Writer(Settings settings, Start start, Mailbox& mailbox, VolumeRoom& room)
    : m_settings(std::move(settings))
    , m_mailbox(mailbox)
    , m_room(room)
    , m_manifest(std::move(start.manifest))
    , m_storedSheets(std::move(start.sheets))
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
        return;
    Crowding crowding;
    for (CommitPacer pacer;; m_mailbox.await(pacer.goal())) {
        Mailbox::Taken taken = m_mailbox.take(patience());
        const auto now = CommitPacer::Time::clock::now();
        pacer.commitBegins(taken.objects, now, crowding.at(now));
        if (!workOn(std::move(taken)))
            break;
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
    while (workOn(m_mailbox.take(milliseconds(0)))) {
    }
    finish();
}

Result<void> Writer::open()
{
    Result<std::unique_ptr<Connection>> connection = openConnection();
    if (!connection)
        return tl::make_unexpected(connection.error());
    m_connection = std::move(*connection);
    m_lastGroup = m_lastCheckpoint = m_settings.now();
    m_load.assumeHeavy(m_lastGroup); // a node that starts has to catch up
    reviewUpkeep();
    m_databaseBytes = m_freePages->databaseBytes();
    (void)m_room.hold(bytesToHold(0), *m_freePages); // before others take it
    return {};
}

bool Writer::workOn(Mailbox::Taken taken)
{
    if (taken.stopping)
        return false;
    const bool idle = taken.batches.empty();
    if (!idle) {
        commit(std::move(taken.batches));
        m_lastGroup = m_settings.now(); // after it, because a slow commit is no pause
    }
    workBetween(idle);
    m_wasIdle = idle;
    return true;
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
    m_sheets.emplace(**opened, *m_tables, std::move(m_storedSheets));
    m_log.emplace(**opened, m_room, m_settings.checkpointBytes, m_settings.reserveBytes);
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
        if (Result<void> done = appendToJournal(bytes, needsSync || m_settings.syncEachCommit); !done)
            return fail(done.error(), std::move(batches));
        seq = m_nextSeq;
        remember(batches, bytes.size());
        ++m_nextSeq;
    }
    m_mailbox.post({WriterEvent::Kind::Committed, std::move(batches), seq, {}});
}

Result<void> Writer::appendToJournal(const QByteArray& row, bool isSynced)
{
    const Result<void> set =
        m_log->setSync(isSynced ? WriteAheadLog::Sync::EachCommit : WriteAheadLog::Sync::AtCheckpoints);
    if (!set)
        return set;
    if (!goesOnSheets(row.size()))
        return m_tables->appendJournal(m_nextSeq, row);
    m_keepSheetsUntil = m_settings.now() + keepSheetsFor;
    return m_sheets->append(m_nextSeq, row).map([this](size_t reused) { m_reusedSheets += reused; });
}

// Until there is a boundary, a release that knows no sheets may open the store.
bool Writer::goesOnSheets(qsizetype rowBytes) const
{
    return rowBytes >= m_settings.leastSheetBytes && rowBytes <= sheets::Pool::mostRowBytes &&
           m_editor->manifest().boundary && hasAmpleRoom();
}

void Writer::remember(std::vector<PendingBatch>& batches, qsizetype rowBytes)
{
    const qsizetype bytesBefore = m_buffer.bytes;
    const qint64 toFreeBefore = m_bytesToFree;
    const bool isOnSheets = goesOnSheets(rowBytes);
    m_buffer.addRow(m_nextSeq, rowBytes, isOnSheets);
    paceFold(m_buffer.bytes - bytesBefore);
    for (const PendingBatch& batch : batches) {
        for (const PendingChange& pending : batch.changes)
            m_buffer.prefetchFor(pending.change);
    }
    for (PendingBatch& batch : batches) {
        for (PendingChange& pending : batch.changes) {
            Change& change = pending.change;
            m_buffer.addChange({.area = change.area,
                                .name = std::move(change.name),
                                .next = change.next,
                                .delta = change.delta,
                                .replacedWeight = change.replacedWeight});
            m_bytesToFree +=
                std::max<qint64>(0, pending.previous.bytes.size() - pending.change.next.bytes.size());
        }
    }
    m_load.add(rowBytes, m_settings.now());
    m_upkeep->addLoad(rowBytes + m_bytesToFree - toFreeBefore);
    const qint64 logged = rowBytes + 2 * m_freePages->pageBytes();
    m_log->count({isOnSheets ? logged - m_freePages->pageBytes() : logged, logged});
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
    // On a full disk, also return the log's reserve.
    const bool isCut = m_state == State::Full && m_room.isLogWorthCutting();
    const Result<bool> done = m_log->checkpoint(isCut ? WriteAheadLog::Checkpoint::TruncatesLogFile
                                                      : WriteAheadLog::Checkpoint::KeepsLogFile);
    m_lastCheckpoint = m_settings.now();
    m_room.holdAgain(bytesToHold(0), *m_freePages);
    // On a full disk the log only stays longer.
    if (!done && done.error().code != ErrorCode::ReadOnly)
        fail(done.error());
}

void Writer::fail(const Error& error, std::vector<PendingBatch> batches)
{
    const bool full = error.code == ErrorCode::ReadOnly;
    m_state = full ? State::Full : State::Failed;
    // Report every error except a full disk as a failure of this node.
    const Error told{full ? ErrorCode::ReadOnly : ErrorCode::Internal, error.message};
    m_mailbox.post({WriterEvent::Kind::Failed, std::move(batches), 0, told});
}

void Writer::finish()
{
    if (m_state != State::Ok)
        return;
    while (m_fold || !m_buffer.isEmpty() || m_sheets->canDrop()) {
        if (!m_fold && !m_buffer.isEmpty())
            beginFold();
        Result<void> stepped = m_fold ? stepFold() : dropSomeSheets();
        if (stepped && m_log->isLong())
            stepped = m_log->checkpoint(WriteAheadLog::Checkpoint::KeepsLogFile).map([](bool) {});
        if (!stepped)
            return stopAfter(stepped.error()); // the journal contains everything
        if (m_fold && m_fold->isDone())
            m_fold.reset();
    }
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
