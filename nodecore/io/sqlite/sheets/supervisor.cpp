// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/sheets/supervisor.h"

namespace ringmaster::sheets {

namespace {

// What a change of the mark adds to the log at most, with the creation of its table.
constexpr qint64 loggedForMark = qint64{32} << 10;

} // namespace

Supervisor::Supervisor(Committer::Settings settings, Database database, Mailbox& mailbox)
    : m_settings(std::move(settings))
    , m_database(database)
    , m_mailbox(mailbox)
    , m_mark(database.connection)
    , m_hasFile(QFile::exists(m_settings.path))
{}

// After a failed sync the kernel may return sheets that are not on the disk, and another sync would not write
// them. So those rows are copied.
Result<void> Supervisor::secure(const Recovery& found)
{
    if (!found.mark)
        return {};
    m_marked = found.mark;
    m_marked->lastSeq = m_lastSeqOnSheets = std::min(found.mark->lastSeq, found.lastSeq);
    m_hasFile = true; // or at least a mark to drop
    if (found.mark->lastSeq != Mark::noLimit)
        return {};
    return transactSynced([&] {
        for (const auto& [seq, row] : found.unsynced) {
            m_database.log.count({.likely = row.size(), .atMost = row.size() + loggedForMark});
            if (Result<void> copied = m_database.tables.appendJournal(seq, row); !copied)
                return copied;
        }
        return m_mark.overwrite(*m_marked);
    });
}

void Supervisor::addLoad(qsizetype bytes, Time now)
{
    if (now >= m_windowEnds) {
        m_windowEnds = now + SheetOptions::loadWindow;
        m_bytesInWindow = 0;
    }
    m_bytesInWindow += bytes;
    if (m_bytesInWindow < m_settings.sheets.createAtBytes)
        return;
    if (now >= m_wantedUntil)
        m_hasLoadReturned = now < m_wantedUntil + m_settings.sheets.keepFor;
    m_wantedUntil = now + (m_hasLoadReturned ? m_settings.sheets.keepFor : SheetOptions::keepAtFirst);
}

Result<void> Supervisor::delegate(quint64 nextSeq, Time now)
{
    if (!m_hasFile && now >= m_noFileBefore && now < m_wantedUntil) {
        m_hasFile = true;
        m_committer = std::make_unique<Committer>(m_settings, m_mailbox);
    }
    if (m_committer && m_committer->hasGivenUp())
        retire(now);
    if (!m_committer || !m_committer->canResume())
        return {};
    return setMark(nextSeq).transform([&] {
        m_committer->resume(nextSeq);
        m_isDelegating = true;
    });
}

// Its sync also covers the earlier commits of a relaxed store.
Result<void> Supervisor::setMark(quint64 nextSeq)
{
    if (hasMark())
        return {};
    return m_database.connection.value(QStringLiteral("SELECT min(seq) FROM journal WHERE seq > 0"))
        .and_then([&](const QVariant& oldest) {
            const Mark::Content content{.fileId = m_committer->fileId(),
                                        .foldedSeq = (oldest.isNull() ? nextSeq : oldest.toULongLong()) - 1};
            return transactSynced([&] { return m_mark.store(content); }).transform([&] {
                m_marked = content;
            });
        });
}

Committer::Report Supervisor::await(std::optional<std::chrono::milliseconds> patience)
{
    return noted(m_committer->await(patience));
}

Committer::Report Supervisor::retire(Time now)
{
    if (!m_committer)
        return {};
    // The file itself may have made the space short, so it would come and go all the time.
    if (now < m_wantedUntil)
        m_noFileBefore = now + m_settings.sheets.keepFor;
    m_foldedSheets = 0;
    return noted(std::exchange(m_committer, nullptr)->recall());
}

Committer::Report Supervisor::noted(Committer::Report report)
{
    m_isDelegating = !report.isPaused;
    if (!report.rows.empty())
        m_lastSeqOnSheets = report.rows.back().seq;
    return report;
}

Result<void> Supervisor::markFolded(quint64 seq)
{
    if (!m_marked)
        return {};
    return m_mark.overwrite({.fileId = m_marked->fileId, .foldedSeq = seq, .lastSeq = m_marked->lastSeq});
}

Result<void> Supervisor::foldEnded(quint64 lastSeq, size_t sheets)
{
    if (m_marked)
        m_marked->foldedSeq = lastSeq;
    if (m_committer)
        m_foldedSheets += sheets;
    if (m_foldedSheets == 0)
        return {};
    return transactSynced([&] { return m_mark.store(*m_marked); }).transform([this] {
        m_committer->release(std::exchange(m_foldedSheets, 0));
    });
}

// A file that stays, or that a power failure brings back, has no mark; the next opening drops it.
Result<void> Supervisor::drop()
{
    Q_ASSERT(canDrop());
    return (hasMark() ? transactSynced([this] { return m_mark.remove(); }) : Result<void>())
        .transform([this] {
            QFile::remove(m_settings.path);
            m_marked.reset();
            m_lastSeqOnSheets = 0;
            m_hasFile = false;
        });
}

Result<void> Supervisor::transactSynced(const std::function<Result<void>()>& change)
{
    KeyedTables& tables = m_database.tables;
    m_database.log.count({.likely = 0, .atMost = loggedForMark});
    const Result<void> done = m_database.log.setSync(WriteAheadLog::Sync::EachCommit)
                                  .and_then([&] { return tables.begin(); })
                                  .and_then(change)
                                  .and_then([&] { return tables.commit(); });
    if (!done)
        tables.rollBack();
    return done;
}

} // namespace ringmaster::sheets
