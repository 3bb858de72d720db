// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/segments/blob_tables.h"

#include "nodecore/base/mutant.h"
#include "nodecore/io/sqlite/segments/packing.h"
#include "nodecore/io/sqlite/tables/patch.h"

#include <QSqlError>

#include <array>

namespace ringmaster::segments {

using namespace Qt::StringLiterals;

Result<void> BlobTable::createIfMissing()
{
    return m_connection.execute(
        u"CREATE TABLE IF NOT EXISTS %1(id INTEGER PRIMARY KEY, bytes BLOB NOT NULL)"_s.arg(m_name));
}

Result<RowId> BlobTable::lastId()
{
    return m_connection.value(u"SELECT count(*) FROM sqlite_master WHERE name = '%1'"_s.arg(m_name))
        .and_then([this](const QVariant& exists) {
            return exists.toBool() ? m_connection.value(u"SELECT max(id) FROM %1"_s.arg(m_name)) : QVariant();
        })
        .transform([](const QVariant& id) { return id.toULongLong(); });
}

Result<void> BlobTable::execute(Statement& statement, std::initializer_list<QVariant> values)
{
    if (!statement.query) {
        Result<QSqlQuery> prepared = m_connection.prepare(QLatin1String(statement.sql).arg(m_name));
        if (!prepared)
            return std::unexpected(prepared.error());
        statement.query.emplace(std::move(*prepared));
    }
    // By name, because QtSql formats a name for each value that is bound by position.
    static const std::array names{u":a"_s, u":b"_s};
    for (size_t at = 0; const QVariant& value : values)
        statement.query->bindValue(names.at(at++), value);
    return run(*statement.query, m_connection.path());
}

// Ids are bound as qint64, because QtSql binds an unsigned number as text.
Result<QByteArray> BlobTable::read(RowId id)
{
    return execute(m_read, {qint64(id)}).and_then([&] {
        QSqlQuery& query = *m_read.query;
        Result<QByteArray> bytes =
            query.next() ? Result<QByteArray>(query.value(0).toByteArray()) : damaged(id);
        query.finish();
        return bytes;
    });
}

Result<void> BlobTable::insert(RowId id, const QByteArray& bytes)
{
    return execute(m_insert, {qint64(id), bytes});
}

Result<void> BlobTable::replace(RowId id, const QByteArray& bytes)
{
    return execute(m_replace, {qint64(id), bytes});
}

Result<void> BlobTable::overwrite(RowId id, const QByteArray& bytes)
{
    return execute(m_overwrite, {qint64(id), bytes}).and_then([&] {
        return m_overwrite.query->numRowsAffected() == 1 ? Result<void>() : damaged(id);
    });
}

Result<void> BlobTable::remove(RowId first, RowId last)
{
    return execute(m_remove, {qint64(first), qint64(last)});
}

std::unexpected<Error> BlobTable::damaged(RowId id) const
{
    return failure(ErrorCode::Damaged,
                   u"The database \"%1\" is damaged: row %2 of its table %3 cannot be read."_s.arg(
                       m_connection.path(), QString::number(id), m_name));
}

BlobTables::BlobTables(Connection& connection)
    : manifest(connection, u"manifest"_s)
    , blocks(connection, u"blocks"_s)
    , largeValues(connection, u"large_values"_s)
{}

Result<BlockReader> BlobTables::readBlock(RowId id)
{
    return blocks.read(id).and_then([&](QByteArray bytes) -> Result<BlockReader> {
        if (std::optional<BlockReader> block = BlockReader::open(id, std::move(bytes)))
            return std::move(*block);
        if (isMutant(Mutant::SkipDamagedBlocks))
            return BlockReader();
        return blocks.damaged(id);
    });
}

Result<Value> BlobTables::valueOf(const Entry& entry)
{
    if (!entry.present)
        return Value();
    if (entry.largeRow == 0)
        return Value{true, entry.live,
                     entry.isPacked ? unpacked(entry.bytes, entry.size) : entry.bytes.toByteArray()};
    return rowOf(entry).transform([&](QByteArray row) {
        std::optional<QByteArray> bytes = entry.isPatched() ? patched(row, entry.bytes) : std::move(row);
        return Value{true, entry.live, bytes ? *std::move(bytes) : damagedBytes(entry.size)};
    });
}

Result<QByteArray> BlobTables::rowOf(const Entry& entry)
{
    return largeValues.read(entry.largeRow).transform([&](QByteArray bytes) {
        return entry.isPacked ? unpacked(bytes, entry.rowSize) : std::move(bytes);
    });
}

} // namespace ringmaster::segments
