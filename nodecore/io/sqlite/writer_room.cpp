// SPDX-License-Identifier: GPL-3.0-or-later
// Writer: decides when the store is full, and when it has room again.
#include "nodecore/io/sqlite/writer.h"

#include <QFileInfo>

namespace ringmaster {

namespace {

// Written and removed to check whether there is space.
constexpr int probeBytes = 256 * 1024;

} // namespace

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
