// SPDX-License-Identifier: GPL-3.0-or-later
// Writer: decides which work is due between two commits, and does it: folds, merges, and giving back space.
#include "nodecore/io/sqlite/writer.h"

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

} // namespace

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
    if ((m_sheets->canDrop() || m_freePages->hasExcess()) && !isPaused)
        return hurries ? betweenGivingBack : m_settings.idleBeforeUpkeep;
    if (m_fold || hasUpkeep || m_freePages->hasExcess() || m_mustShrink || m_state == State::Full)
        return m_settings.recoveryInterval;
    if (m_buffer.bytes >= idleFoldBytes || m_bytesToFree >= idleFoldBytes || m_upkeep->hasSlack())
        return idleBeforeFold;
    if (m_sheets->isRetired())
        return m_settings.recoveryInterval; // the disk was too full for its fold or its drop
    if (m_sheets->hasCommitter())
        return std::max(idleBeforeFold,
                        std::chrono::ceil<milliseconds>(m_sheets->wantedUntil() - m_settings.now()));
    return std::nullopt;
}

void Writer::reviewSheets()
{
    const auto now = m_settings.now();
    if (m_sheets->hasCommitter() && (now >= m_sheets->wantedUntil() || !hasAmpleRoom()))
        takeOver(m_sheets->retire(now));
    if (m_state != State::Failed && now >= m_noFoldBefore && m_sheets->canDrop()) {
        m_sheets->drop().or_else([this](const Error& error) { pauseOrFail(error); });
        m_mustShrink = true; // frees the blocks that were reserved for the committer's backlog
    }
}

// On a full disk, commits may still find space; otherwise they report the error.
void Writer::pauseOrFail(const Error& error)
{
    if (error.code != ErrorCode::ReadOnly)
        return fail(error);
    m_noFoldBefore = m_settings.now() + m_settings.recoveryInterval;
    m_logLacksRoom = true;
}

void Writer::workBetween(bool idle)
{
    // A wait that was cut short for other work does not show that the clients have gone.
    const bool hasPaused = m_settings.now() - m_lastGroup >= idleBeforeFold;
    const bool mayGiveBack = idle && (hasPaused || !m_upkeep->hasWork());
    const bool isResting = mayGiveBack && (hasPaused || !m_freePages->hasExcess());
    reviewSheets();
    keepUp();
    // On a full disk, fold early, because this frees the space of deleted values.
    const bool isFull = m_state == State::Full;
    // The same for a retired sheet file, which takes space and makes a relaxed store sync.
    const bool freesSheets = m_sheets->isRetired() && !m_sheets->canDrop();
    const bool isDue = freesSheets || m_buffer.bytes >= foldSize() ||
                       m_buffer.sheets >= m_settings.sheets.sheetsPerFold() ||
                       (isFull && m_buffer.bytes + m_bytesToFree >= m_settings.reserveBytes / 64);
    if (m_state != State::Failed && m_settings.now() >= m_noFoldBefore) {
        if (!m_fold && !m_buffer.isEmpty() && (isResting || isDue))
            beginFold();
        if (m_fold)
            foldWhatIsDue(idle || isFull || freesSheets);
        else if (mayGiveBack && m_freePages->hasExcess())
            giveBackPages();
        else if (isResting && m_mustShrink && !m_upkeep->hasWork())
            shrinkFile();
    }
    // The slack follows the load. A running fold reviews the merges when it ends.
    if (!m_fold && m_upkeep->hasSlack() != m_load.isHeavy(m_settings.now()))
        reviewUpkeep();
    checkpointIfDue();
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

// The fold must end before the sheets run out, and small rows use them up faster than their bytes suggest.
void Writer::paceFold(qsizetype newBytes, size_t newSheets)
{
    if (!m_fold)
        return;
    const double rowsForSheets = static_cast<double>(m_fold->allRows() * newSheets) /
                                 static_cast<double>(m_settings.sheets.sheetsPerFold());
    m_rowsDue += foldPace * std::max(m_fold->rowsFor(newBytes), rowsForSheets);
}

void Writer::foldWhatIsDue(bool isUnpaced)
{
    if (isUnpaced)
        m_rowsDue = std::max(m_rowsDue, 1.0);
    while (m_rowsDue > 0 && m_fold && m_state != State::Failed && m_settings.now() >= m_noFoldBefore) {
        foldOnce();
        checkpointIfDue();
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
        return m_fold->step(
            *m_editor, [this](quint64 seq) { return m_sheets->markFolded(seq); }, limit);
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
        endFold().or_else([this](const Error& error) { pauseOrFail(error); });
        reviewUpkeep();
        m_freePages->recount(m_state == State::Full);
    }
}

Result<void> Writer::endFold()
{
    const Result<void> synced = m_sheets->foldEnded(m_fold->lastSeq(), m_fold->sheets());
    m_fold.reset();
    return synced;
}

void Writer::reviewUpkeep()
{
    // Without slack, each fold of overwrites would rewrite all of a small store.
    const qint64 slack = (hasAmpleRoom() ? 8 : 4) * m_settings.foldBytes;
    const bool isBusy = m_load.isHeavy(m_settings.now());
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
            m_logLacksRoom |= hasRoom && why == ErrorCode::ReadOnly;
            // A reader of another program has held up the commits, so that is tried less often.
            m_noUpkeepBefore =
                m_settings.now() + m_settings.recoveryInterval * (why == ErrorCode::ReadOnly ? 1 : 60);
            return;
        }
        if (const std::optional<Error> damage = m_upkeep->takeDamage())
            m_mailbox.post({WriterEvent::Kind::Damaged, {}, 0, *damage});
        checkpointIfDue();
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
        m_mustShrink = true;
        if (!m_freePages->hasExcess())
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

} // namespace ringmaster
