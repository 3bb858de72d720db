// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/writer.h"

#include "nodecore/io/os/crowding.h"

namespace ringmaster {

namespace {

using std::chrono::milliseconds;

// A smaller journal is not folded when the store is idle, because reading it at the next opening costs
// nothing.
constexpr qsizetype idleFoldBytes = qsizetype{64} << 10;
constexpr milliseconds idleBeforeFold{500};
// While groups come, a fold processes this many bytes of the journal for each new one. More than 1, or it
// would fall behind.
constexpr double foldPace = 1.15;
// Pause between two steps of a merge at rest, which leaves time to reads.
constexpr milliseconds betweenUpkeep{1};
// Pause between two steps that release free pages, so that they use less than half of the disk's time.
constexpr milliseconds betweenGivingBack{10};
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
    m_lastGroup = m_settings.now();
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

std::optional<milliseconds> Writer::patience() const
{
    if (m_state == State::Failed)
        return std::nullopt;
    const bool isPaused = m_settings.now() < m_noFoldBefore;
    // On a full disk the clients wait for the space that this work frees.
    const bool hurries = m_wasIdle || m_state == State::Full;
    if (m_fold && !isPaused)
        return hurries ? milliseconds(0) : m_settings.idleBeforeUpkeep;
    const bool hasUpkeep = m_upkeep->hasWork();
    if (hasUpkeep && m_settings.now() >= m_noUpkeepBefore)
        return hurries ? betweenUpkeep : m_settings.idleBeforeUpkeep;
    if ((hasSheetsToDrop() || m_freePages->hasExcess()) && !isPaused)
        return hurries ? betweenGivingBack : m_settings.idleBeforeUpkeep;
    if (m_fold || hasUpkeep || m_state == State::Full)
        return m_settings.recoveryInterval;
    if (m_buffer.bytes >= idleFoldBytes || m_bytesToFree >= idleFoldBytes)
        return idleBeforeFold;
    if (m_sheets->isEmpty())
        return std::nullopt;
    if (!hasAmpleRoom())
        return idleBeforeFold; // the fold frees the sheets
    return std::max(idleBeforeFold, std::chrono::ceil<milliseconds>(m_keepSheetsUntil - m_settings.now()));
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

bool Writer::hasSheetsToDrop() const
{
    return m_sheets->canDrop() && (!hasAmpleRoom() || m_settings.now() >= m_keepSheetsUntil);
}

Result<void> Writer::dropSomeSheets()
{
    const auto most = static_cast<size_t>(1 + m_settings.stepBytes / m_freePages->pageBytes());
    const qint64 logged = m_settings.stepBytes + 8 * m_freePages->pageBytes();
    m_log->count({.likely = logged, .atMost = 2 * logged}); // each may have its own page of the pointer map
    return m_log->setSync(WriteAheadLog::Sync::AtCheckpoints)
        .and_then([&] { return m_sheets->drop(most); })
        .map([this] { m_freePages->recount(m_state == State::Full); });
}

// On a full disk, commits may still find space; otherwise they report the error.
void Writer::pauseOrFail(const Error& error)
{
    if (error.code == ErrorCode::ReadOnly)
        m_noFoldBefore = m_settings.now() + m_settings.recoveryInterval;
    else
        fail(error);
}

void Writer::remember(std::vector<PendingBatch>& batches, qsizetype rowBytes)
{
    const qsizetype bytesBefore = m_buffer.bytes;
    const qint64 toFreeBefore = m_bytesToFree;
    const bool isOnSheets = goesOnSheets(rowBytes);
    m_buffer.addRow(m_nextSeq, rowBytes, isOnSheets);
    if (m_fold)
        m_rowsDue += foldPace * m_fold->rowsFor(m_buffer.bytes - bytesBefore);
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
    m_upkeep->addLoad(rowBytes + m_bytesToFree - toFreeBefore);
    const qint64 logged = rowBytes + 2 * m_freePages->pageBytes();
    m_log->count({isOnSheets ? logged - m_freePages->pageBytes() : logged, logged});
}

void Writer::workBetween(bool idle)
{
    // A wait that was cut short for a merge does not show that the clients have gone.
    const bool isResting = idle && (!m_upkeep->hasWork() || m_settings.now() - m_lastGroup >= idleBeforeFold);
    keepUp();
    // On a full disk, fold early, because this frees the space of deleted values.
    const bool isFull = m_state == State::Full;
    const bool isDue = m_buffer.bytes >= foldSize() ||
                       (isFull && m_buffer.bytes + m_bytesToFree >= m_settings.reserveBytes / 64);
    if (m_state != State::Failed && m_settings.now() >= m_noFoldBefore) {
        if (!m_fold && !m_buffer.isEmpty() && (isResting || isDue))
            beginFold();
        if (m_fold)
            foldWhatIsDue(idle || isFull);
        else if (hasSheetsToDrop())
            dropSomeSheets().or_else([this](const Error& error) { pauseOrFail(error); });
        else if (isResting && m_freePages->hasExcess())
            giveBackPages();
    }
    if (m_state != State::Failed && m_log->isLong())
        checkpoint();
    if (m_state == State::Full)
        tryToRecover();
}

void Writer::beginFold()
{
    m_databaseBytes = m_freePages->databaseBytes();
    m_fold.emplace(std::exchange(m_buffer, {}), m_slots,
                   Fold::FileSize{m_freePages->pageBytes(), m_databaseBytes});
    m_bytesToFree = 0;
    m_rowsDue = 0;
}

// In a large table nearly every record of a fold is on a page of its own. A longer journal lets more records
// share a page. In segments it saves merges and summaries at any size, which is worth less memory.
qsizetype Writer::foldSize() const
{
    const bool isInSegments = m_editor->manifest().coversAllObjects();
    const qsizetype most = (isInSegments ? 2 : 3) * m_settings.foldBytes;
    const qsizetype least = isInSegments && hasAmpleRoom() ? most : m_settings.foldBytes;
    return std::clamp<qsizetype>(m_databaseBytes / 8, least, most);
}

void Writer::foldWhatIsDue(bool isUnpaced)
{
    if (isUnpaced)
        m_rowsDue = std::max(m_rowsDue, 1.0);
    while (m_rowsDue > 0 && m_fold && m_state != State::Failed && m_settings.now() >= m_noFoldBefore) {
        foldOnce();
        if (m_state != State::Failed && m_log->isLong())
            checkpoint();
    }
}

// A step needs no sync: if a power failure undoes the step, the journal still has its rows.
Result<void> Writer::stepFold()
{
    const qint64 pageBytes = m_freePages->pageBytes();
    Fold::Work limit{m_settings.foldStep, m_settings.stepBytes};
    // In the worst case each row is on a page of its own.
    if (m_state == State::Full || m_log->isSpaceTight())
        limit.rows = std::min(limit.rows, static_cast<size_t>(limit.logBytes / pageBytes));
    const Result<Fold::Work> done = m_log->setSync(WriteAheadLog::Sync::AtCheckpoints).and_then([&] {
        return m_fold->step(*m_editor, *m_sheets, limit);
    });
    const Fold::Work counted = done.value_or(limit);
    const qint64 inRows = static_cast<qint64>(counted.rows - counted.rowsInSegments) * pageBytes;
    const qint64 inSegments = counted.rowsInSegments > 0 ? 2 * counted.logBytes + 8 * pageBytes : 0;
    m_log->count({.likely = counted.logBytes, .atMost = inRows + inSegments});
    m_rowsDue -= static_cast<double>(counted.rows);
    return done.map([](Fold::Work) {});
}

void Writer::foldOnce()
{
    const Result<void> stepped = stepFold();
    if (!stepped) {
        pauseOrFail(stepped.error());
    } else if (m_fold->isDone()) {
        m_mailbox.post({WriterEvent::Kind::Folded, {}, m_fold->lastSeq(), {}});
        m_fold.reset();
        reviewUpkeep();
        m_freePages->recount(m_state == State::Full);
    }
}

void Writer::reviewUpkeep()
{
    // Without slack, each fold of overwrites would rewrite all of a small store.
    const qint64 slack = (hasAmpleRoom() ? 8 : 4) * m_settings.foldBytes;
    const bool isBusy = m_settings.now() - m_lastGroup < idleBeforeFold;
    m_upkeep->review({.isScarce = m_state == State::Full,
                      .slackBytes = isBusy ? slack / qint64{segments::stripeCount} : 0});
}

void Writer::keepUp()
{
    if (m_allowsSegments)
        m_upkeep->allowMigration();
    const bool isFull = m_state == State::Full;
    if (isFull)
        reviewUpkeep();
    const auto now = m_settings.now();
    if (!m_upkeep->hasWork() || now < m_noUpkeepBefore)
        return;
    const bool isUnpaced = isFull || now - m_lastGroup >= m_settings.idleBeforeUpkeep;
    for (int steps = 0; m_state != State::Failed && ((isUnpaced && steps == 0) || m_upkeep->isDue(steps));
         ++steps) {
        const bool hasRoom = !m_upkeep->mayGrow() || m_room.hold(4 * m_settings.stepBytes, *m_freePages);
        if (const Result<void> done = hasRoom ? m_upkeep->step() : tl::make_unexpected(almostFull()); !done) {
            const ErrorCode why = done.error().code;
            if (why != ErrorCode::ReadOnly && why != ErrorCode::Unavailable)
                return fail(done.error());
            // A reader of another program has held up the commits, so that is tried less often.
            m_noUpkeepBefore =
                m_settings.now() + m_settings.recoveryInterval * (why == ErrorCode::ReadOnly ? 1 : 60);
            return;
        }
        if (m_log->isLong())
            checkpoint();
        if (!m_upkeep->hasWork())
            m_freePages->recount(isFull);
    }
}

void Writer::giveBackPages()
{
    const Result<int> given = m_freePages->giveBackSome(m_settings.now);
    if (!given) {
        pauseOrFail(given.error());
    } else {
        // Each released page is replaced by another one, and the file becomes shorter only with a checkpoint.
        const qint64 logged = *given * 2 * m_freePages->pageBytes();
        m_log->count({logged, logged});
        if (!m_freePages->hasExcess())
            checkpoint();
    }
}

void Writer::checkpoint()
{
    // On a full disk, also return the log's reserve.
    const bool isCut = m_state == State::Full && m_room.isLogWorthCutting();
    const Result<bool> done = m_log->checkpoint(isCut ? WriteAheadLog::Checkpoint::TruncatesLogFile
                                                      : WriteAheadLog::Checkpoint::KeepsLogFile);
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
