// SPDX-License-Identifier: GPL-3.0-or-later
// Writer: shares the time between two commits among folds, merges, and giving back space.
#include "nodecore/io/sqlite/writer.h"

namespace ringmaster {

namespace {

using std::chrono::milliseconds;

constexpr milliseconds idleBeforeFold{500};
// Pause between two steps of a merge at rest, which leaves time to reads.
constexpr milliseconds betweenUpkeep{1};
// Pause between two steps that release free pages, so that they use less than half of the disk's time.
constexpr milliseconds betweenGivingBack{10};

} // namespace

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
    if (m_folds->isWorthWaking() || m_merges->hasSlack())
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

} // namespace ringmaster
