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
    m_length = {};
    const QLatin1String mode(kind == Checkpoint::KeepsLogFile      ? "PASSIVE"
                             : kind == Checkpoint::WaitsForReaders ? "FULL"
                                                                   : "TRUNCATE");
    const Result<QVariant> busy = m_connection.value(QStringLiteral("PRAGMA wal_checkpoint(%1)").arg(mode));
    return busy.map([](const QVariant& isBusy) { return isBusy.toInt() == 0; });
}

} // namespace ringmaster
