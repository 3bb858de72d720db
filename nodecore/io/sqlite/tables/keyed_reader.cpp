// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/tables/keyed_reader.h"

#include <QSqlError>

namespace ringmaster {

namespace {

// Readers get Damaged, whatever prevents a stored record from being read.
std::unexpected<Error> unreadable(const QString& path, const QSqlError& error)
{
    return failure(ErrorCode::Damaged, sqliteError(path, error).message);
}

} // namespace

Result<std::unique_ptr<KeyedReader>> KeyedReader::on(std::unique_ptr<Connection> connection)
{
    std::unique_ptr<KeyedReader> made(new KeyedReader(std::move(connection)));
    const std::pair<QSqlQuery*, QString> statements[] = {
        {&made->m_read, QStringLiteral("SELECT live, bytes FROM records WHERE area = ? AND name = ?")},
        {&made->m_names,
         QStringLiteral(
             "SELECT area, name FROM records WHERE (area, name) > (?, ?) ORDER BY area, name LIMIT ?")},
        {&made->m_scan,
         QStringLiteral(
             "SELECT area, name, live, bytes FROM records WHERE area = ? AND name > ? ORDER BY name")},
    };
    for (const auto& [query, sql] : statements) {
        Result<QSqlQuery> prepared = made->m_connection->prepare(sql);
        if (!prepared)
            return std::unexpected(prepared.error());
        *query = std::move(*prepared);
    }
    return made;
}

Result<Value> KeyedReader::read(Area area, const QByteArray& name)
{
    m_read.bindValue(0, area);
    m_read.bindValue(1, blob(name));
    Value value;
    if (m_read.exec() && m_read.next())
        value = {true, m_read.value(0).toBool(), m_read.value(1).toByteArray()};
    const QSqlError error = m_read.lastError();
    m_read.finish();
    if (error.isValid())
        return unreadable(m_connection->path(), error);
    return value;
}

Result<std::vector<KeyedReader::Name>> KeyedReader::namesAfter(const Name& after, int most)
{
    m_names.bindValue(0, after.area);
    m_names.bindValue(1, blob(after.name));
    m_names.bindValue(2, most);
    std::vector<Name> names;
    if (m_names.exec()) {
        while (m_names.next())
            names.push_back({m_names.value(0).toUInt(), m_names.value(1).toByteArray()});
    }
    const QSqlError error = m_names.lastError();
    m_names.finish();
    if (error.isValid())
        return unreadable(m_connection->path(), error);
    return names;
}

Result<void> KeyedReader::beginScan(Area area, const QByteArray& after)
{
    m_scan.bindValue(0, area);
    m_scan.bindValue(1, blob(after));
    if (m_scan.exec())
        return {};
    const QSqlError error = m_scan.lastError();
    endScan();
    return unreadable(m_connection->path(), error);
}

Result<std::optional<Row>> KeyedReader::nextRow()
{
    if (m_scan.next()) {
        return Row{m_scan.value(0).toUInt(), m_scan.value(1).toByteArray(),
                   Value{true, m_scan.value(2).toBool(), m_scan.value(3).toByteArray()}};
    }
    if (m_scan.lastError().isValid())
        return unreadable(m_connection->path(), m_scan.lastError());
    return std::optional<Row>();
}

void KeyedReader::endScan()
{
    m_scan.finish();
}

} // namespace ringmaster
