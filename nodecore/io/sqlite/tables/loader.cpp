// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/tables/loader.h"

#include "nodecore/io/sqlite/segments/lookup.h"
#include "nodecore/io/sqlite/tables/journal_codec.h"
#include "nodecore/io/sqlite/tables/patch.h"
#include "nodecore/io/sqlite/tables/slot_group.h"

#include <QHash>

#include <algorithm>
#include <utility>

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

// An interrupted fold may have replaced the base of a record's first patches by a later version. Those
// patches then fail, up to the one that has this version as its result.
Result<void> applyPatches(Connection& connection, Loading loading, LoadedStore& into)
{
    std::vector<Change*> changes;
    for (LoadedStore::JournalRow& row : into.journal) {
        for (Change& change : row.changes)
            changes.push_back(&change);
    }
    if (std::ranges::none_of(changes, &Change::isPatched))
        return {};
    segments::BlobTables blobs(connection);
    // A rebuild gets past a damaged manifest, and an opening notices it later.
    const Result<segments::Manifest> manifest = segments::loadManifest(blobs, Loading::WhatIsLeft);
    if (!manifest)
        return std::unexpected(manifest.error());
    QHash<std::pair<Area, QByteArray>, Change*> newest;
    for (Change* const change : changes) {
        Change* const previous = std::exchange(newest[{change->area, change->name}], change);
        if (!change->isPatched)
            continue;
        const QByteArray patch = change->next.bytes;
        std::optional<QByteArray> value =
            previous != nullptr ? patched(std::exchange(previous->next.bytes, {}), patch) : std::nullopt;
        if (!value) {
            const segments::Place place{change->area, change->name};
            const Result<Value> folded = segments::find(blobs, manifest->stripeAt(place), place);
            if (!folded && folded.error().code != ErrorCode::Damaged && loading == Loading::Whole)
                return std::unexpected(folded.error());
            if (folded)
                value = isResultOf(folded->bytes, patch) ? folded->bytes : patched(folded->bytes, patch);
        }
        change->next.bytes = value ? *value : damagedBytes(patch.size());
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
    return loadJournal(connection, sheetPath, loading, loaded)
        .and_then([&] { return applyPatches(connection, loading, loaded); })
        .transform([&] { return std::move(loaded); });
}

} // namespace ringmaster
