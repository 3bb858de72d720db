// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/upkeep/migration.h"

#include <QSqlError>

namespace ringmaster::segments {

using namespace Qt::StringLiterals;

namespace {

struct FirstRows {
    std::vector<Change> rows;
    qint64 bytes = 0;
    bool areAll = true;
};

Place placeOf(const Change& row)
{
    return {row.area, row.name};
}

std::unexpected<Error> disorder()
{
    return failure(ErrorCode::Damaged, u"The rows of the keyed table are out of order."_s);
}

// No lower bound for objects, so that a row whose area is damaged shows as disorder.
QString rowsOf(const Migration& migration)
{
    return migration.first > 0 ? u"area >= %1"_s.arg(migration.first) : u"TRUE"_s;
}

// Names in rows have no checksum, and a damaged name as the boundary would hide sound rows. So a row is taken
// only if it is in order with both of its neighbours.
Result<FirstRows> readFirstRows(Connection& connection, const Migration& migration, Place boundary,
                                qint64 bytes)
{
    Result<QSqlQuery> query = connection.prepare(
        u"SELECT area, name, live, bytes FROM records WHERE %1 ORDER BY area, name"_s.arg(rowsOf(migration)));
    if (!query)
        return std::unexpected(query.error());
    FirstRows first;
    for (bool going = query->exec(); going && query->next();) {
        Change row{.area = query->value(0).toUInt(),
                   .name = query->value(1).toByteArray(),
                   .next = {true, query->value(2).toBool(), query->value(3).toByteArray()},
                   .delta = {},
                   .replacedWeight = 0};
        if (row.area >= migration.end) {
            if (query->next() && query->value(0).toUInt() < migration.end)
                return disorder();
            break;
        }
        if (row.name.size() > (isSlot(row.area) ? Key::maxBytes : maxNameBytes) || row.name.isEmpty() ||
            placeOf(row) <= (first.rows.empty() ? boundary : placeOf(first.rows.back())))
            return disorder();
        first.areAll = first.bytes < bytes;
        if (!first.areAll)
            break;
        first.bytes += weightOf(row.name, row.next);
        first.rows.push_back(std::move(row));
    }
    if (query->lastError().isValid())
        return std::unexpected(sqliteError(connection.path(), query->lastError()));
    return first;
}

Result<void> removeRows(Connection& connection, const Migration& migration, const std::vector<Change>& rows)
{
    if (rows.empty())
        return {};
    Result<QSqlQuery> query = connection.prepare(
        u"DELETE FROM records WHERE %1 AND (area, name) <= (?, ?)"_s.arg(rowsOf(migration)));
    if (!query)
        return std::unexpected(query.error());
    query->bindValue(0, rows.back().area);
    query->bindValue(1, rows.back().name);
    return run(*query, connection.path()).and_then([&] {
        return query->numRowsAffected() == std::ssize(rows) ? Result<void>() : disorder();
    });
}

} // namespace

std::optional<Migration> nextMigration(const Manifest& manifest)
{
    if (manifest.coversAllOf(companionAreasEnd - 1))
        return std::nullopt;
    if (manifest.coversAllOf(indexArea))
        return Migration{.schema = schemaWithAllSegments,
                         .first = firstCompanionArea,
                         .end = companionAreasEnd,
                         .hasBegun = manifest.companionBoundary.has_value()};
    if (manifest.coversAllObjects())
        return Migration{.schema = schemaWithIndexSegments,
                         .first = indexArea,
                         .end = indexArea + 1,
                         .hasBegun = manifest.hasStripesOf(indexArea)};
    return Migration{.schema = schemaWithSegments,
                     .first = 0,
                     .end = firstSideArea,
                     .hasBegun = manifest.boundary.has_value()};
}

Result<bool> raiseSchema(Connection& connection, Editor& editor, WriteAheadLog& log, quint32 schema)
{
    BlobTables& tables = editor.tables();
    const Result<void> raised = editor.transact([&] {
        return tables.manifest.createIfMissing()
            .and_then([&] { return tables.blocks.createIfMissing(); })
            .and_then([&] { return tables.largeValues.createIfMissing(); })
            .and_then([&] { return connection.execute(u"PRAGMA user_version=%1"_s.arg(schema)); });
    });
    return raised.and_then([&] { return log.checkpoint(WriteAheadLog::Checkpoint::KeepsLogFile); });
}

Result<StepCost> stepMigration(Connection& connection, Editor& editor, qint64 bytes)
{
    const Manifest& manifest = editor.manifest();
    const Migration migration = *nextMigration(manifest);
    const bool movesCompanions = isCompanion(migration.first);
    const Bound boundary =
        (movesCompanions ? manifest.companionBoundary : manifest.boundary).value_or(Bound());
    const Result<FirstRows> first = readFirstRows(connection, migration, boundary.place(), bytes);
    if (!first)
        return std::unexpected(first.error());
    const Place reached = first->areAll ? Place{migration.end} : placeOf(first->rows.back());
    if (movesCompanions)
        editor.setCompanionBoundary(reached);
    else
        editor.setBoundary(reached);
    // Deleting comes first, so that the segments get the freed pages.
    Result<void> done = removeRows(connection, migration, first->rows);
    for (auto row = first->rows.begin(); done && row != first->rows.end(); ++row)
        done = editor.put(*row);
    return done.transform(
        [&] { return StepCost{.readBytes = first->bytes, .writtenBytes = 2 * first->bytes}; });
}

} // namespace ringmaster::segments
