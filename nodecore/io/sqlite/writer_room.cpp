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
                .arg(m_settings.path, QString::number(m_settings.reserveBytes / (1024 * 1024)))};
}

// When the store becomes full, nothing is refused yet: running batches may use a part of the reserve, and the
// owner accepts no more values. The rest is enough to fold the journal.
void Writer::checkReserve(qsizetype rowBytes)
{
    if (m_state == State::Ok && !hasRoomForValues(m_settings.reserveBytes, rowBytes)) {
        m_state = State::Full;
        m_mailbox.post({WriterEvent::Kind::Full, {}, 0, almostFull()});
    }
}

Result<void> Writer::checkRoom(bool storesValue, qsizetype rowBytes)
{
    checkReserve(rowBytes);
    if (m_state == State::Ok)
        return {};
    // A delete needs room in the journal, in the fold, and for the merge that frees the space. That merge
    // needs no more than its stripe has.
    const qint64 toMerge =
        std::min(m_settings.reserveBytes / 32, m_freePages->databaseBytes() / qint64{segments::stripeCount});
    const bool hasRoom = storesValue ? hasRoomForValues(m_settings.reserveBytes * 3 / 4 + rowBytes, rowBytes)
                                     : m_room.holdForDelete(2 * rowBytes + toMerge, *m_freePages);
    return hasRoom ? Result<void>() : tl::make_unexpected(almostFull());
}

// Others may take the free space on the volume, but not the blocks reserved by the database file.
bool Writer::hasRoomForValues(qint64 freeBytes, qsizetype rowBytes)
{
    return m_room.has(freeBytes, *m_freePages) && m_room.hold(bytesToHold(rowBytes), *m_freePages);
}

// Space for a new row, for a fold of the journal (half as much again, because pages are not full), and for
// later deletes. A committer does not ask for space: it may add a backlog while the writer takes over
// another.
qint64 Writer::bytesToHold(qsizetype rowBytes) const
{
    const auto backlog = static_cast<qint64>(m_settings.sheets.mostBacklog) * sheets::partBytes;
    const qint64 unreported = m_sheets->hasCommitter() ? 2 * backlog : 0;
    const qint64 toFold = unreported + m_buffer.bytes + (m_fold ? m_fold->bytesLeft() : 0) + rowBytes;
    return rowBytes + toFold * 3 / 2 + m_settings.reserveBytes / 8;
}

// Enough to spend some of it on speed.
bool Writer::hasAmpleRoom() const
{
    constexpr qint64 folds = 32;
    return m_state == State::Ok && m_settings.maxPages == 0 &&
           m_room.freeBytes() >= m_settings.reserveBytes + folds * m_settings.foldBytes;
}

// A checkpoint also frees the blocks that the database file has reserved for deletes. On a full volume others
// may take them at once, so there a checkpoint must gain more than a few pages.
bool Writer::isCheckpointWorthwhile()
{
    return m_state != State::Full || m_logLacksRoom || m_room.isLogWorthCutting() ||
           surplusFileBytes() >= m_settings.reserveBytes / 64;
}

qint64 Writer::surplusFileBytes()
{
    return QFileInfo(m_settings.path).size() - m_freePages->databaseBytes();
}

void Writer::tryToRecover()
{
    // Require more space than when the store became full, so that it does not stop again at once.
    if (!hasRoomForValues(m_settings.reserveBytes + m_settings.reserveBytes / 2, 0)) {
        if (m_settings.now() < m_nextSpaceCheck)
            return;
        m_nextSpaceCheck = m_settings.now() + m_settings.recoveryInterval;
        m_freePages->recount(true);
        if (!m_log->isEmpty() && isCheckpointWorthwhile())
            checkpoint();
        else
            m_room.holdAgain(bytesToHold(0), *m_freePages); // space taken by others may be free again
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
    reviewUpkeep();
    m_freePages->recount(false);
    m_mailbox.post({WriterEvent::Kind::Recovered, {}, 0, {}});
}

Result<void> Writer::probe()
{
    Result<void> done = m_tables->appendJournal(0, QByteArray(probeBytes, '\0'));
    return done ? m_tables->removeJournalTo(0) : done;
}

} // namespace ringmaster
