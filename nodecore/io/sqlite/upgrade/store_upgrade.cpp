// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/upgrade/store_upgrade.h"

#include "nodecore/base/build.h"
#include "nodecore/io/os/blocks.h"
#include "nodecore/io/sqlite/segments/editor.h"
#include "nodecore/io/sqlite/segments/seal.h"
#include "nodecore/io/sqlite/tables/schema.h"

#include <QFile>
#include <QScopeGuard>
#include <QSqlError>

#include <algorithm>
#include <array>
#include <iterator>
#include <memory>
#include <utility>
#include <vector>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// The segments take the pages that the rows free, so only the log needs room. It is copied when it has about
// a quarter of this size.
constexpr qint64 roomForUpgrade = qint64{4} << 20;

struct AreaSpan {
    Area first = 0;
    Area end = 0;
};
constexpr std::array areasToMove{AreaSpan{0, firstSideArea}, AreaSpan{firstCompanionArea, companionAreasEnd},
                                 AreaSpan{indexArea, indexArea + 1}};

quint32 schemaOf(Connection& connection)
{
    return connection.value(u"PRAGMA user_version"_s).value_or(QVariant()).toUInt();
}

// A release raised the schema before it moved any row. Only the manifest says whether it has moved the last.
bool isUpToDate(Connection& connection)
{
    segments::BlobTables tables(connection);
    const QByteArray sealedHead = tables.manifest.read(segments::headRow).value_or(QByteArray());
    const QByteArray head = segments::unsealed(sealedHead, segments::headRow).value_or(QByteArray());
    ByteReader from(head);
    segments::readPlace(from);
    from.varint();
    const quint32 schema = schemaOf(connection);
    return segments::readPlace(from).area == companionAreasEnd &&
           (schema == schemaBeforePatches || schema == schemaWithPatches);
}

segments::Manifest withAllStripes(const segments::Manifest& stored)
{
    const auto tableOf = [](const auto& stripe) { return stripe->after.place().area; }; // 0 for objects
    segments::Manifest whole = stored;
    for (const segments::Manifest empty = segments::emptyManifest(); const auto& stripe : empty.stripes) {
        if (!std::ranges::contains(stored.stripes, tableOf(stripe), tableOf))
            whole.stripes.push_back(stripe);
    }
    std::ranges::stable_sort(whole.stripes, {}, tableOf);
    return whole;
}

std::unexpected<Error> disorderIn(const Connection& connection)
{
    return failure(ErrorCode::Damaged,
                   u"The database \"%1\" is damaged: its rows are out of order."_s.arg(connection.path()));
}

// Damage must show while the earlier release can still open the file. Names in rows have no checksum, and
// removing the rows up to a damaged name would remove sound ones.
Result<void> checkRows(Connection& connection)
{
    segments::Bound previous;
    const QString sql = u"SELECT area, name, bytes FROM records ORDER BY area, name"_s;
    return connection.forEachRow(sql, [&](const QSqlQuery& row) -> Result<void> {
        const QByteArray name = row.value(1).toByteArray();
        const segments::Place place{row.value(0).toUInt(), name};
        const qsizetype longest = isSlot(place.area) ? Key::maxBytes : segments::maxNameBytes;
        if (place <= previous.place() ||
            (segments::isInSegments(place.area) && (name.isEmpty() || name.size() > longest)))
            return disorderIn(connection);
        previous = segments::Bound(place);
        return {};
    });
}

// Returns about `bytes` of rows.
Result<std::vector<Change>> firstRowsOf(Connection& connection, AreaSpan areas, qint64 bytes)
{
    Result<QSqlQuery> query = connection.prepare(
        u"SELECT area, name, live, bytes FROM records WHERE area >= %1 AND area < %2 ORDER BY area, name"_s
            .arg(areas.first)
            .arg(areas.end));
    if (!query)
        return std::unexpected(query.error());
    std::vector<Change> rows;
    for (const bool isRunning = query->exec(); isRunning && bytes > 0 && query->next();) {
        rows.push_back({.area = query->value(0).toUInt(),
                        .name = query->value(1).toByteArray(),
                        .next = {true, query->value(2).toBool(), query->value(3).toByteArray()},
                        .delta = {},
                        .replacedWeight = 0});
        bytes -= weightOf(rows.back().name, rows.back().next);
    }
    if (query->lastError().isValid())
        return std::unexpected(sqliteError(connection.path(), query->lastError()));
    return rows;
}

// rows: from firstRowsOf(), not empty. Deleting comes first, so that the segments get the freed pages.
Result<void> moveRows(Connection& connection, segments::Editor& editor, AreaSpan areas,
                      const std::vector<Change>& rows)
{
    Result<QSqlQuery> query = connection.prepare(
        u"DELETE FROM records WHERE area >= %1 AND (area, name) <= (?, ?)"_s.arg(areas.first));
    if (!query)
        return std::unexpected(query.error());
    query->bindValue(0, rows.back().area);
    query->bindValue(1, rows.back().name);
    Result<void> done = run(*query, connection.path());
    if (done && query->numRowsAffected() != std::ssize(rows))
        return disorderIn(connection);
    for (auto row = rows.begin(); done && row != rows.end(); ++row)
        done = editor.put(*row);
    return done;
}

Result<void> copyLog(Connection& connection)
{
    const Result<QVariant> isBlocked = connection.value(u"PRAGMA wal_checkpoint(RESTART)"_s);
    if (isBlocked && isBlocked->toBool())
        return failure(
            ErrorCode::Unavailable,
            u"Another program is reading \"%1\". End it, then start again."_s.arg(connection.path()));
    return isBlocked.transform([](const QVariant&) {});
}

Result<void> moveAllRows(Connection& connection, segments::Editor& editor, const SqliteStoreOptions& options)
{
    qint64 loggedBytes = 0;
    for (const AreaSpan areas : areasToMove) {
        while (true) {
            const Result<std::vector<Change>> rows = firstRowsOf(connection, areas, options.stepBytes);
            if (!rows)
                return std::unexpected(rows.error());
            if (rows->empty())
                break;
            const auto percent = static_cast<int>(std::min<Area>(100 * rows->front().area / slotCount, 99));
            if (!options.upgrading(percent))
                return failure(ErrorCode::Unavailable, u"The upgrade of the store was interrupted."_s);
            Result<void> done = editor.transact([&] { return moveRows(connection, editor, areas, *rows); });
            loggedBytes += 2 * options.stepBytes;
            if (done && loggedBytes >= roomForUpgrade / 4) {
                loggedBytes = 0;
                done = copyLog(connection);
            }
            if (!done)
                return done;
        }
    }
    return {};
}

// Earlier releases look only at the file's header, which a transaction does not reach before the log is
// copied. No row moves until the header keeps them out.
Result<void> beginUpgrade(Connection& connection, const segments::Manifest& manifest)
{
    return connection.execute(u"PRAGMA synchronous=NORMAL"_s)
        .and_then([&] { return connection.execute(u"PRAGMA secure_delete=0"_s); })
        .and_then([&] { return connection.execute(u"BEGIN IMMEDIATE"_s); })
        .and_then([&] { return connection.execute(u"PRAGMA user_version=%1"_s.arg(schemaInUpgrade)); })
        .and_then([&] { return connection.execute(u"COMMIT"_s); })
        .and_then([&] { return copyLog(connection); })
        .and_then([&] { return connection.execute(u"BEGIN IMMEDIATE"_s); })
        .and_then([&] { return segments::createManifest(connection, manifest); })
        .and_then([&] { return connection.execute(u"COMMIT"_s); });
}

Result<void> runUpgrade(const QString& database, segments::Manifest manifest,
                        const SqliteStoreOptions& options)
{
    const auto opened = Connection::open(database, Connection::Access::ReadWrite);
    if (!opened)
        return std::unexpected(opened.error());
    Connection& connection = **opened;
    const auto keyed =
        beginUpgrade(connection, manifest).and_then([&] { return KeyedTables::on(connection); });
    if (!keyed)
        return std::unexpected(keyed.error());
    segments::SharedManifest shared(std::move(manifest));
    return segments::Editor::on(connection, **keyed, shared)
        .and_then([&](const auto& editor) { return moveAllRows(connection, *editor, options); })
        .and_then([&] { return connection.execute(u"PRAGMA user_version=%1"_s.arg(schemaBeforePatches)); })
        .and_then([&] { return copyLog(connection); });
}

} // namespace

Result<void> upgradeDatabase(Connection& reader, const SqliteStoreOptions& options)
{
    if (isUpToDate(reader))
        return {};
    if (schemaOf(reader) == schemaWithPatches)
        return failure(ErrorCode::Damaged,
                       u"The database \"%1\" is damaged: its manifest cannot be read."_s.arg(reader.path()));
    segments::BlobTables tables(reader);
    const Result<segments::Manifest> stored =
        checkRows(reader).and_then([&] { return segments::loadManifest(tables); });
    if (!stored)
        return std::unexpected(stored.error());
    const qint64 freeBytes = options.freeBytes ? options.freeBytes() : freeBytesAt(options.directory);
    const Result<void> done = freeBytes < 0 || freeBytes >= roomForUpgrade
                                  ? runUpgrade(reader.path(), withAllStripes(*stored), options)
                                  : failure(ErrorCode::ReadOnly, {});
    if (done)
        options.upgrading(100);
    if (done || done.error().code != ErrorCode::ReadOnly)
        return done;
    return failure(
        ErrorCode::ReadOnly,
        u"The disk is too full to upgrade the store in \"%1\". All data is kept. Free some space, at "
        "least %2 MiB, and start again."_s.arg(options.directory, QString::number(roomForUpgrade >> 20)));
}

bool needsUpgrade(const QString& database)
{
    // Any connection creates an empty log, which would hide that the log is missing.
    const QString log = database + u"-wal"_s;
    const auto tidy = qScopeGuard([&log, hadLog = QFile::exists(log)] {
        if (!hadLog)
            QFile::remove(log);
    });
    const auto connection = checkHeader(database).and_then(
        [&](quint32) { return Connection::open(database, Connection::Access::ReadOnly); });
    return connection && !isUpToDate(**connection);
}

// 0.3.0 raises the schema to 4 when its cluster uses peer protocol 12, and an earlier migration has ended.
Result<void> checkRollingUpgrade(const QString& database)
{
    if (checkHeader(database).value_or(schemaBeforePatches) >= schemaBeforePatches)
        return {};
    return failure(
        ErrorCode::Conflict,
        u"A rolling upgrade to %1 needs a cluster that runs 0.3.0 and is finalized. Upgrade to 0.3.0, run "
        "\"ringctl cluster finalize --yes\" and let the nodes migrate their stores, or stop all nodes, install, and start them."_s
            .arg(releaseVersion()));
}

} // namespace ringmaster
