// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/upkeep/migration.h"

#include "nodecore/io/sqlite/tables/schema.h"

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

tl::unexpected<Error> disorder()
{
    return failure(ErrorCode::Damaged, u"The rows of the keyed table are out of order."_s);
}

// Names in rows have no checksum, and a damaged name as the boundary would hide sound rows. So a row is taken
// only if it is in order with both of its neighbours.
Result<FirstRows> readFirstRows(Connection& connection, Place boundary, qint64 bytes)
{
    Result<QSqlQuery> query =
        connection.prepare(u"SELECT area, name, live, bytes FROM records ORDER BY area, name"_s);
    if (!query)
        return tl::make_unexpected(query.error());
    FirstRows first;
    for (bool going = query->exec(); going && query->next();) {
        Change row{.area = query->value(0).toUInt(),
                   .name = query->value(1).toByteArray(),
                   .next = {true, query->value(2).toBool(), query->value(3).toByteArray()},
                   .delta = {},
                   .replacedWeight = 0};
        if (!isSlot(row.area)) {
            if (query->next() && isSlot(query->value(0).toUInt()))
                return disorder();
            break;
        }
        if (!Key::fromBytes(row.name) ||
            placeOf(row) <= (first.rows.empty() ? boundary : placeOf(first.rows.back())))
            return disorder();
        first.areAll = first.bytes < bytes;
        if (!first.areAll)
            break;
        first.bytes += weightOf(row.name, row.next);
        first.rows.push_back(std::move(row));
    }
    if (query->lastError().isValid())
        return tl::make_unexpected(sqliteError(connection.path(), query->lastError()));
    return first;
}

Result<void> removeRows(Connection& connection, const std::vector<Change>& rows)
{
    if (rows.empty())
        return {};
    Result<QSqlQuery> query = connection.prepare(u"DELETE FROM records WHERE (area, name) <= (?, ?)"_s);
    if (!query)
        return tl::make_unexpected(query.error());
    query->bindValue(0, rows.back().area);
    query->bindValue(1, rows.back().name);
    return run(*query, connection.path()).and_then([&] {
        return query->numRowsAffected() == std::ssize(rows) ? Result<void>() : disorder();
    });
}

} // namespace

Result<bool> raiseSchema(Connection& connection, Editor& editor, WriteAheadLog& log)
{
    BlobTables& tables = editor.tables();
    const Result<void> raised = editor.transact([&] {
        return tables.manifest.createIfMissing()
            .and_then([&] { return tables.blocks.createIfMissing(); })
            .and_then([&] { return tables.largeValues.createIfMissing(); })
            .and_then([&] { return connection.execute(u"PRAGMA user_version=%1"_s.arg(ourSchemaVersion)); });
    });
    return raised.and_then([&] { return log.checkpoint(WriteAheadLog::Checkpoint::KeepsLogFile); });
}

Result<StepCost> stepMigration(Connection& connection, Editor& editor, qint64 bytes)
{
    const Bound boundary = editor.manifest().boundary.value_or(Bound());
    const Result<FirstRows> first = readFirstRows(connection, boundary.place(), bytes);
    if (!first)
        return tl::make_unexpected(first.error());
    editor.setBoundary(first->areAll ? Place{firstSideArea} : placeOf(first->rows.back()));
    // Deleting comes first, so that the segments get the freed pages.
    Result<void> done = removeRows(connection, first->rows);
    for (auto row = first->rows.begin(); done && row != first->rows.end(); ++row)
        done = editor.put(*row);
    return done.map([&] { return StepCost{.readBytes = first->bytes, .writtenBytes = 2 * first->bytes}; });
}

} // namespace ringmaster::segments
