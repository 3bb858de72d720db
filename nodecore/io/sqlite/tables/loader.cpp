// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/tables/loader.h"

#include "nodecore/io/sqlite/tables/journal_codec.h"
#include "nodecore/io/sqlite/tables/slot_group.h"

#include <algorithm>

namespace ringmaster {

namespace {

Error damaged(const QString& path, const QString& what)
{
    return {ErrorCode::Damaged, QStringLiteral("The database \"%1\" is damaged: %2").arg(path, what)};
}

Result<void> checkTables(Connection& connection)
{
    const Result<QVariant> tables =
        connection.value(QStringLiteral("SELECT count(*) FROM sqlite_master WHERE type = 'table' AND name IN "
                                        "('records', 'slots', 'journal')"));
    if (!tables)
        return std::unexpected(tables.error());
    if (tables->toInt() != 3)
        return std::unexpected(damaged(connection.path(), QStringLiteral("some of its tables are missing.")));
    return {};
}

Result<void> loadSlots(Connection& connection, LoadedStore& into)
{
    const QString sql = QStringLiteral("SELECT slotgroup, seq, summaries FROM slots");
    return connection.forEachRow(sql, [&](const QSqlQuery& row) -> Result<void> {
        const auto group = static_cast<quint64>(row.value(0).toLongLong());
        const auto seq = static_cast<quint64>(row.value(1).toLongLong());
        if (!decodeSlotGroup(row.value(2).toByteArray(), group, into.slots)) {
            return std::unexpected(
                damaged(connection.path(), QStringLiteral("the summary of its slots cannot be read.")));
        }
        into.groupSeqs[group] = seq;
        into.nextSeq = std::max(into.nextSeq, seq + 1);
        return {};
    });
}

Result<void> loadJournal(Connection& connection, const QString& sheetPath, Loading loading, LoadedStore& into)
{
    std::map<quint64, QByteArray> rows;
    const QString sql = QStringLiteral("SELECT seq, changes FROM journal WHERE seq > 0 ORDER BY seq");
    Result<sheets::Recovery> recovery =
        connection
            .forEachRow(sql,
                        [&](const QSqlQuery& row) {
                            const auto seq = static_cast<quint64>(row.value(0).toLongLong());
                            rows.emplace(seq, row.value(1).toByteArray());
                            into.nextSeq = std::max(into.nextSeq, seq + 1);
                            return Result<void>();
                        })
            .and_then([&] { return sheets::recover(connection, sheetPath, into.nextSeq - 1, rows); });
    if (!recovery && loading == Loading::Whole)
        return std::unexpected(recovery.error());
    into.hasGaps |= !recovery;
    into.sheets = std::move(recovery).value_or(sheets::Recovery());
    into.nextSeq = std::max(into.nextSeq, into.sheets.lastSeq + 1);
    for (auto& [seq, bytes] : rows) {
        Result<std::vector<Change>> changes = decodeJournalRow(bytes);
        if (!changes && loading == Loading::Whole)
            return std::unexpected(damaged(connection.path(), changes.error().message));
        into.hasGaps |= !changes;
        if (changes)
            into.journal.push_back({seq, bytes.size(), std::move(*changes)});
        bytes.clear();
    }
    return {};
}

} // namespace

bool LoadedStore::isSummedUp(const JournalRow& row, const Change& change) const
{
    return !isSlot(change.area) || row.seq <= groupSeqs[groupOf(static_cast<quint16>(change.area))];
}

std::vector<SlotSummary> LoadedStore::summaries() const
{
    std::vector<SlotSummary> latest = slots;
    for (const JournalRow& row : journal) {
        for (const Change& change : row.changes) {
            if (!isSummedUp(row, change))
                add(latest[change.area], change.delta);
        }
    }
    return latest;
}

Result<LoadedStore> loadStore(Connection& connection, const QString& sheetPath, Loading loading)
{
    LoadedStore loaded;
    loaded.slots.resize(slotCount);
    loaded.groupSeqs.resize(slotCount / slotsPerGroup);
    if (Result<void> there = checkTables(connection); !there)
        return std::unexpected(there.error());
    if (Result<void> read = loadSlots(connection, loaded); !read && loading == Loading::Whole)
        return std::unexpected(read.error());
    if (Result<void> read = loadJournal(connection, sheetPath, loading, loaded); !read)
        return std::unexpected(read.error());
    return loaded;
}

} // namespace ringmaster
