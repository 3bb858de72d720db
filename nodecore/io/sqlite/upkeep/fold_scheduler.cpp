// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/upkeep/fold_scheduler.h"

#include <algorithm>

namespace ringmaster {

namespace {

// A smaller journal is not folded when the store is idle, because reading it at the next opening costs
// nothing.
constexpr qsizetype idleFoldBytes = qsizetype{64} << 10;
// While rows come, a fold processes this many bytes of the journal for each new one. More than 1, or it
// would fall behind.
constexpr double foldPace = 1.15;

} // namespace

FoldScheduler::FoldScheduler(const SqliteStoreOptions& options, Workspace& workspace,
                             std::vector<SlotSummary> slots, FoldBuffer journal)
    : m_options(options)
    , m_workspace(workspace)
    , m_slots(std::move(slots))
    , m_buffer(std::move(journal))
    , m_databaseBytes(workspace.freePages->databaseBytes())
{}

void FoldScheduler::add(CommittedRow row)
{
    const qsizetype bytesBefore = m_buffer.bytes;
    m_buffer.addRow(row.seq, row.bytes, row.sheets);
    for (const Change& change : row.changes)
        m_buffer.prefetchFor(change);
    for (Change& change : row.changes)
        m_buffer.addChange(std::move(change));
    pace(std::max(m_buffer.bytes - bytesBefore, row.bytes), row.sheets);
    m_bytesToFree += row.bytesToFree;
}

// The fold must end before the sheets run out, and small rows use them up faster than their bytes suggest.
void FoldScheduler::pace(qsizetype newBytes, size_t newSheets)
{
    if (!m_fold)
        return;
    const double rowsForSheets = static_cast<double>(m_fold->allRows() * newSheets) /
                                 static_cast<double>(m_options.sheets.sheetsPerFold());
    m_rowsDue += foldPace * std::max(m_fold->rowsFor(newBytes), rowsForSheets);
}

// On a full disk, fold early, because this frees the space of deleted values.
bool FoldScheduler::isDue(Room room) const
{
    return m_buffer.bytes >= foldSize(room) || m_buffer.sheets >= m_options.sheets.sheetsPerFold() ||
           (room == Room::Full && m_buffer.bytes + m_bytesToFree >= m_options.reserveBytes / 64);
}

// A longer journal saves merges and summaries, and costs memory.
qsizetype FoldScheduler::foldSize(Room room) const
{
    const qsizetype most = 2 * m_options.foldBytes;
    return room == Room::Ample ? most : std::clamp<qsizetype>(m_databaseBytes / 8, m_options.foldBytes, most);
}

bool FoldScheduler::isWorthWaking() const
{
    return m_buffer.bytes >= idleFoldBytes || m_bytesToFree >= idleFoldBytes;
}

void FoldScheduler::begin()
{
    if (m_fold || m_buffer.isEmpty())
        return;
    m_databaseBytes = m_workspace.freePages->databaseBytes();
    m_fold.emplace(std::exchange(m_buffer, {}), m_slots,
                   Fold::FileSize{m_workspace.freePages->pageBytes(), m_databaseBytes});
    m_bytesToFree = 0;
    m_rowsDue = 0;
}

// A step needs no sync: if a power failure undoes the step, the journal still has its rows.
Result<std::optional<FoldScheduler::Folded>> FoldScheduler::step(Room room,
                                                                 const Fold::MarkFolded& markFolded)
{
    WriteAheadLog& log = m_workspace.log;
    const qint64 pageBytes = m_workspace.freePages->pageBytes();
    Fold::Work limit{m_options.foldStep, m_options.stepBytes};
    // In the worst case each row is on a page of its own.
    if (room == Room::Full || log.isSpaceTight())
        limit.rows = std::min(limit.rows, static_cast<size_t>(limit.logBytes / pageBytes));
    const Result<Fold::Work> done = log.setSync(WriteAheadLog::Sync::AtCheckpoints).and_then([&] {
        return m_fold->step(*m_workspace.editor, markFolded, limit);
    });
    const Fold::Work counted = done.value_or(limit);
    const qint64 inRows = static_cast<qint64>(counted.rows - counted.rowsInSegments) * pageBytes;
    const qint64 inSegments = counted.rowsInSegments > 0 ? 2 * counted.logBytes + 8 * pageBytes : 0;
    log.count({.likely = counted.logBytes, .atMost = inRows + inSegments});
    m_rowsDue -= static_cast<double>(counted.rows);
    if (!done)
        return std::unexpected(done.error());
    if (!m_fold->isDone())
        return std::nullopt;
    const Folded folded{.lastSeq = m_fold->lastSeq(), .sheets = m_fold->sheets()};
    m_fold.reset();
    return folded;
}

} // namespace ringmaster
