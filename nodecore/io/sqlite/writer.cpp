// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/writer.h"

#include "nodecore/io/sqlite/tables/schema.h"

#include <QFileInfo>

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

constexpr milliseconds idleBeforeFold{500};
// Pause between two steps of a merge at rest, which leaves time to reads.
constexpr milliseconds betweenUpkeep{1};
// Pause between two steps that release free pages, so that they use less than half of the disk's time.
constexpr milliseconds betweenGivingBack{10};

// Written and removed to check whether there is space.
constexpr int probeBytes = 256 * 1024;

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
    const auto [bytes, storesValue, needsSync, patchedBytes] = journalRowOf(batches);
    quint64 seq = 0;
    if (!bytes.isEmpty()) {
        if (Result<void> room = checkRoom(storesValue, bytes.size() + patchedBytes); !room)
            return fail(room.error(), std::move(batches));
        const bool isSynced = needsSync || m_options.durability == Durability::Fsync || m_sheets->hasMark();
        Result<void> done = appendToJournal(bytes, isSynced);
        if (!done && done.error().code == ErrorCode::ReadOnly && m_state == State::Full) {
            // The log has used all its blocks. After a checkpoint it starts at its beginning again.
            done = tryCheckpoint();
            if (done)
                done = checkRoom(storesValue, bytes.size() + patchedBytes);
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
    m_merges->addLoad(row.bytes + row.patchedBytes, row.bytesToFree);
    if (const qint64 logged = row.bytes + 2 * m_workspace->freePages->pageBytes(); row.sheets == 0)
        m_workspace->log.count({logged, logged});
    m_folds->add(std::move(row));
}

bool Writer::wantsShortCheckpoint() const
{
    return m_state == State::Ok && m_workspace->log.likelyBytes() >= m_options.checkpointBytes / 4;
}

void Writer::checkpointIfDue()
{
    const bool isShortOneDue =
        wantsShortCheckpoint() && m_options.now() - m_lastCheckpoint >= m_options.checkpointInterval;
    if (m_state != State::Failed && (m_workspace->log.isLong() || isShortOneDue))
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

// ---- the time between two commits: folds, merges, and giving back space -----------------------------------

std::optional<milliseconds> Writer::patience() const
{
    if (m_state == State::Failed)
        return std::nullopt;
    const bool isPaused = m_options.now() < m_noFoldBefore;
    // On a full disk the clients wait for the space that this work frees.
    const bool hurries = m_wasIdle || m_state == State::Full;
    if (m_folds->isRunning() && !isPaused)
        return hurries ? milliseconds(0) : m_options.idleBeforeUpkeep;
    if (m_merges->canWork())
        return hurries ? betweenUpkeep : m_options.idleBeforeUpkeep;
    if ((m_sheets->canDrop() || m_workspace->freePages->hasExcess()) && !isPaused)
        return hurries ? betweenGivingBack : m_options.idleBeforeUpkeep;
    if (m_folds->isRunning() || m_merges->hasWork() || m_workspace->freePages->hasExcess() || m_mustShrink ||
        m_state == State::Full)
        return m_options.recoveryInterval;
    if (m_folds->isWorthWaking() || m_merges->hasSlack() || wantsShortCheckpoint())
        return idleBeforeFold;
    if (m_sheets->isRetired())
        return m_options.recoveryInterval; // the disk was too full for its fold or its drop
    if (m_sheets->hasCommitter())
        return std::max(idleBeforeFold,
                        std::chrono::ceil<milliseconds>(m_sheets->wantedUntil() - m_options.now()));
    return std::nullopt;
}

void Writer::reviewSheets()
{
    const auto now = m_options.now();
    if (m_sheets->hasCommitter() && (now >= m_sheets->wantedUntil() || room() != Room::Ample))
        takeOver(m_sheets->retire(now));
    if (m_state != State::Failed && now >= m_noFoldBefore && m_sheets->canDrop()) {
        if (const auto dropped = m_sheets->drop(); !dropped)
            pauseOrFail(dropped.error());
        m_mustShrink = true; // frees the blocks that were reserved for the committer's backlog
    }
}

// Earlier releases look only at the file's header, which a transaction does not reach before the log is
// copied. No patch is written until the header keeps them out.
void Writer::raiseSchema()
{
    if (!m_wantsPatches || m_takesPatches || m_state != State::Ok || m_options.now() < m_noRaiseBefore)
        return;
    m_noRaiseBefore = m_options.now() + m_options.recoveryInterval;
    WriteAheadLog& log = m_workspace->log;
    const Result<bool> isRaised =
        log.setSync(WriteAheadLog::Sync::AtCheckpoints)
            .and_then([this] {
                return m_workspace->connection->execute(
                    QStringLiteral("PRAGMA user_version=%1").arg(schemaWithPatches));
            })
            .and_then([&log] { return log.checkpoint(WriteAheadLog::Checkpoint::KeepsLogFile); });
    m_volume.holdAgain(bytesToHold(0), *m_workspace->freePages);
    m_takesPatches = isRaised.value_or(false);
    if (m_takesPatches)
        m_workspace->editor->finalizeFormat();
    if (!isRaised)
        pauseOrFail(isRaised.error());
}

// On a full disk, commits may still find space; otherwise they report the error.
void Writer::pauseOrFail(const Error& error)
{
    if (error.code != ErrorCode::ReadOnly)
        return fail(error);
    m_noFoldBefore = m_options.now() + m_options.recoveryInterval;
    m_workspace->log.noteLackOfRoom();
}

void Writer::workBetween(bool idle)
{
    // A wait that was cut short for other work does not show that the clients have gone.
    const bool hasPaused = m_options.now() - m_lastGroup >= idleBeforeFold;
    const bool mayGiveBack = idle && (hasPaused || !m_merges->hasWork());
    const bool isResting = mayGiveBack && (hasPaused || !m_workspace->freePages->hasExcess());
    reviewSheets();
    raiseSchema();
    mergeWhatIsDue();
    // A retired sheet file takes space and makes a relaxed store sync.
    const bool freesSheets = m_sheets->isRetired() && !m_sheets->canDrop();
    if (m_state != State::Failed && m_options.now() >= m_noFoldBefore) {
        if (isResting || freesSheets || m_folds->isDue(room()))
            m_folds->begin();
        if (idle || freesSheets || m_state == State::Full)
            m_folds->hurry();
        if (m_folds->isRunning())
            foldWhatIsDue();
        else if (mayGiveBack && m_workspace->freePages->hasExcess())
            giveBackPages();
        else if (isResting && m_mustShrink && !m_merges->hasWork())
            shrinkFile();
    }
    // The slack follows the load. A running fold reviews the merges when it ends.
    if (!m_folds->isRunning() && m_merges->needsReview())
        m_merges->review(room());
    checkpointIfDue();
    if (m_state == State::Full)
        tryToRecover();
}

void Writer::foldWhatIsDue()
{
    while (m_folds->isBehind() && m_state != State::Failed && m_options.now() >= m_noFoldBefore) {
        if (const auto stepped = stepFold(); !stepped)
            pauseOrFail(stepped.error());
        if (!m_folds->isRunning()) {
            m_merges->review(room());
            m_workspace->freePages->recount(m_state == State::Full);
        }
        checkpointIfDue();
    }
}

Result<void> Writer::stepFold()
{
    return m_folds->step(room(), [this](quint64 seq) { return m_sheets->markFolded(seq); })
        .and_then([this](std::optional<FoldScheduler::Folded> folded) -> Result<void> {
            if (!folded)
                return {};
            m_mailbox.post({WriterEvent::Kind::Folded, {}, folded->lastSeq, {}});
            return m_sheets->foldEnded(folded->lastSeq, folded->sheets);
        });
}

void Writer::mergeWhatIsDue()
{
    if (m_state == State::Full)
        m_merges->review(room());
    for (int steps = 0; m_state != State::Failed && m_merges->isDue(steps, m_lastGroup, room()); ++steps) {
        if (const Result<void> done = m_merges->step(room()); !done)
            return fail(done.error());
        if (const std::optional<Error> damage = m_merges->takeDamage())
            m_mailbox.post({WriterEvent::Kind::Damaged, {}, 0, *damage});
        checkpointIfDue();
    }
}

void Writer::giveBackPages()
{
    const Result<int> given = m_workspace->freePages->giveBackSome(m_options.now);
    if (!given) {
        pauseOrFail(given.error());
    } else {
        // Each released page is replaced by another one, and the file becomes shorter only with a checkpoint.
        const qint64 logged = *given * 2 * m_workspace->freePages->pageBytes();
        m_workspace->log.count({logged, logged});
        m_mustShrink = true;
        if (!m_workspace->freePages->hasExcess())
            shrinkFile();
    }
}

// A reader keeps the checkpoint from completing, which SQLite does not report as an error.
void Writer::shrinkFile()
{
    if (isCheckpointWorthwhile())
        checkpoint();
    m_mustShrink = surplusFileBytes() > 0;
}

// ---- when the store is full, and when it has room again ---------------------------------------------------

Error Writer::almostFull() const
{
    return {ErrorCode::ReadOnly,
            QStringLiteral("The disk of \"%1\" is almost full (less than %2 MiB free), so the node stores no "
                           "more values. Acknowledged data is kept, and can be read and deleted. Delete some "
                           "keys or free some space, and the node accepts writes again.")
                .arg(m_paths.database, QString::number(m_options.reserveBytes / (1024 * 1024)))};
}

// When the store becomes full, nothing is refused yet: running batches may use a part of the reserve, and the
// owner accepts no more values. The rest is enough to fold the journal.
void Writer::checkReserve(qsizetype rowBytes)
{
    if (m_state == State::Ok && !hasRoomForValues(m_options.reserveBytes, rowBytes)) {
        m_state = State::Full;
        m_mailbox.post({WriterEvent::Kind::Full, {}, 0, almostFull()});
    }
    const qint64 twice = 2 * m_options.reserveBytes;
    m_isNearlyFull = m_volume.freeBytes() < twice && !m_volume.has(twice, *m_workspace->freePages);
}

void Writer::reviewReserve()
{
    m_isReserveLow = !m_volume.hold(m_options.reserveBytes / 16, *m_workspace->freePages);
}

Result<void> Writer::checkRoom(bool storesValue, qsizetype rowBytes)
{
    checkReserve(rowBytes);
    if (m_state == State::Ok)
        return {};
    reviewReserve();
    // A delete needs room in the journal, in the fold, and for the merge that frees the space. That merge
    // needs no more than its stripe has.
    const qint64 toMerge = std::min(m_options.reserveBytes / 32,
                                    m_workspace->freePages->databaseBytes() / qint64{segments::stripeCount});
    const bool hasRoom = storesValue
                             ? hasRoomForValues(m_options.reserveBytes * 3 / 4 + rowBytes, rowBytes)
                             : m_volume.holdForDelete(2 * rowBytes + toMerge, *m_workspace->freePages);
    return hasRoom ? Result<void>() : std::unexpected(almostFull());
}

// Others may take the free space on the volume, but not the blocks reserved by the database file.
bool Writer::hasRoomForValues(qint64 freeBytes, qsizetype rowBytes)
{
    return m_volume.has(freeBytes, *m_workspace->freePages) &&
           m_volume.hold(bytesToHold(rowBytes), *m_workspace->freePages);
}

// Space for a new row, for a fold of the journal (half as much again, because pages are not full), and for
// later deletes. A committer does not ask for space: it may add a backlog while the writer takes over
// another.
qint64 Writer::bytesToHold(qsizetype rowBytes) const
{
    const auto backlog = static_cast<qint64>(m_options.sheets.mostBacklog) * sheets::partBytes;
    const qint64 unreported = m_sheets->hasCommitter() ? 2 * backlog : 0;
    const qint64 toFold = unreported + m_folds->bytesLeft() + rowBytes;
    return rowBytes + toFold * 3 / 2 + m_options.reserveBytes / 8;
}

Room Writer::room() const
{
    if (m_state == State::Full)
        return Room::Full;
    constexpr qint64 folds = 32;
    const bool isAmple = m_state == State::Ok && m_options.maxPages == 0 &&
                         m_volume.freeBytes() >= m_options.reserveBytes + folds * m_options.foldBytes;
    return isAmple ? Room::Ample : Room::Enough;
}

// A checkpoint also frees the blocks that the database file has reserved for deletes. On a full volume others
// may take them at once, so there a checkpoint must gain more than a few pages.
bool Writer::isCheckpointWorthwhile()
{
    return m_state != State::Full || m_workspace->log.lacksRoom() || m_volume.isLogWorthCutting() ||
           surplusFileBytes() >= m_options.reserveBytes / 64;
}

qint64 Writer::surplusFileBytes()
{
    return QFileInfo(m_paths.database).size() - m_workspace->freePages->databaseBytes();
}

void Writer::tryToRecover()
{
    // Require more space than when the store became full, so that it does not stop again at once.
    if (!hasRoomForValues(m_options.reserveBytes + m_options.reserveBytes / 2, 0)) {
        if (m_options.now() < m_nextSpaceCheck)
            return;
        m_nextSpaceCheck = m_options.now() + m_options.recoveryInterval;
        m_workspace->freePages->recount(true);
        if (!m_workspace->log.isEmpty() && isCheckpointWorthwhile())
            checkpoint();
        else
            m_volume.holdAgain(bytesToHold(0),
                               *m_workspace->freePages); // space taken by others may be free again
        reviewReserve();
        return;
    }
    Result<void> done = probe();
    if (!done && done.error().code == ErrorCode::ReadOnly) {
        checkpoint(); // after a complete checkpoint the log can be reused from its beginning
        return;
    }
    if (!done)
        return fail(done.error());
    m_state = State::Ok;
    m_isReserveLow = false;
    m_merges->review(room());
    m_workspace->freePages->recount(false);
    m_mailbox.post({WriterEvent::Kind::Recovered, {}, 0, {}});
}

Result<void> Writer::probe()
{
    Result<void> done = m_workspace->tables->appendJournal(0, QByteArray(probeBytes, '\0'));
    return done ? m_workspace->tables->removeJournalTo(0) : done;
}

} // namespace ringmaster
