// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/tables/write_ahead_log.h"

#include <algorithm>

namespace ringmaster {

Result<void> WriteAheadLog::setSync(Sync sync)
{
    if (m_sync == sync)
        return {};
    Result<void> done =
        m_connection.execute(sync == Sync::EachCommit ? QStringLiteral("PRAGMA synchronous=FULL")
                                                      : QStringLiteral("PRAGMA synchronous=NORMAL"));
    m_sync = done ? std::optional(sync) : std::nullopt;
    return done;
}

void WriteAheadLog::count(Growth growth)
{
    m_length.likely += growth.likely;
    m_length.atMost += growth.atMost;
    m_room.use(growth.atMost);
}

bool WriteAheadLog::isSpaceTight() const
{
    return m_room.freeBytes() >= 0 && m_room.freeBytes() < m_length.atMost + m_reserveBytes;
}

// A checkpoint may enlarge the database file by the size of the log before the log's space is free. A log
// that is larger than the free space on the volume could never be copied.
bool WriteAheadLog::isLong() const
{
    constexpr qint64 longIfTight = qint64{1} << 20;
    return isSpaceTight() ? m_length.atMost >= std::min(longIfTight, m_checkpointBytes)
                          : m_length.likely >= m_checkpointBytes;
}

Result<bool> WriteAheadLog::checkpoint(Checkpoint kind)
{
    const Growth length = std::exchange(m_length, {});
    m_lacksRoom = false;
    const QString timeout = QStringLiteral("PRAGMA busy_timeout");
    return m_connection.value(timeout).and_then([&](const QVariant& usual) {
        const Result<bool> isComplete = m_connection.execute(timeout + QStringLiteral("=1")).and_then([&] {
            return outwaitReaders(kind);
        });
        if (isComplete && !*isComplete)
            m_length.atMost = length.atMost; // the log still needs that room, and a full disk must try again
        const Result<void> restored = m_connection.execute(timeout + u'=' + usual.toString());
        return isComplete && !restored ? std::unexpected(restored.error()) : isComplete;
    });
}

// SQLite waits for the lock of an old reader even after new readers have taken that lock over, and they may
// never release it together. Each attempt looks at the locks anew, and waits for a millisecond.
Result<bool> WriteAheadLog::outwaitReaders(Checkpoint kind)
{
    constexpr int mostAttempts = 1000;
    Result<Attempt> last = attempt(kind);
    for (int attempts = 1;
         last && !last->isComplete && last->copiedPages != m_blockedAt && attempts < mostAttempts; ++attempts)
        last = attempt(kind);
    return last.transform([this](Attempt ended) {
        m_blockedAt = ended.isComplete ? std::nullopt : std::optional(ended.copiedPages);
        return ended.isComplete;
    });
}

Result<WriteAheadLog::Attempt> WriteAheadLog::attempt(Checkpoint kind)
{
    const QLatin1String mode(kind == Checkpoint::KeepsLogFile ? "RESTART" : "TRUNCATE");
    Attempt found;
    const auto take = [&found](const QSqlQuery& row) {
        found = {.isComplete = row.value(0).toInt() == 0, .copiedPages = row.value(2).toLongLong()};
        return Result<void>();
    };
    return m_connection.forEachRow(QStringLiteral("PRAGMA wal_checkpoint(%1)").arg(mode), take)
        .transform([&] { return found; });
}

} // namespace ringmaster
