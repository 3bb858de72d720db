// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/tables/connection.h"

#include <QSqlError>

#include <atomic>
#include <mutex>

namespace ringmaster {

namespace {

// https://www.sqlite.org/rescode.html, primary codes.
enum SqliteCode {
    PermissionCode = 3,
    BusyCode = 5,
    LockedCode = 6,
    ReadOnlyCode = 8,
    CorruptCode = 11,
    FullCode = 13,
    CannotOpenCode = 14,
    NotADatabaseCode = 26,
};

// An extended code: there is no space for the log's index (-shm) to grow.
constexpr int noRoomForIndexCode = 10 | (19 << 8);

QString uniqueName()
{
    static std::atomic<quint64> last = 0;
    return QStringLiteral("ringmaster-%1").arg(++last);
}

// Qt locks its list of connections too, but the thread sanitizer cannot follow that lock under contention.
std::mutex connectionListMutex;

QSqlDatabase addConnection(const QString& name)
{
    const std::scoped_lock lock(connectionListMutex);
    return QSqlDatabase::addDatabase(QStringLiteral("QSQLITE"), name);
}

QString optionsFor(Connection::Access access)
{
    const QString busy = QStringLiteral("QSQLITE_BUSY_TIMEOUT=5000");
    return access == Connection::Access::ReadOnly ? busy + QStringLiteral(";QSQLITE_OPEN_READONLY") : busy;
}

std::unexpected<Error> missingDriver()
{
    return failure(ErrorCode::Unavailable,
                   QStringLiteral("Qt's SQLite driver is not installed or cannot be loaded, so no store can "
                                  "be opened. Install it (Debian: libqt6sql6-sqlite) and start again."));
}

} // namespace

Connection::Connection(QString path, QString name)
    : m_path(std::move(path))
    , m_name(std::move(name))
    , m_database(addConnection(m_name))
{}

Connection::~Connection()
{
    m_database.close();
    m_database = {};
    const std::scoped_lock lock(connectionListMutex);
    QSqlDatabase::removeDatabase(m_name);
}

Result<std::unique_ptr<Connection>> Connection::open(const QString& path, Access access)
{
    std::unique_ptr<Connection> made(new Connection(path, uniqueName()));
    QSqlDatabase& database = made->m_database;
    if (!database.isValid())
        return missingDriver();
    database.setConnectOptions(optionsFor(access));
    database.setDatabaseName(path);
    if (!database.open())
        return std::unexpected(sqliteError(path, database.lastError()));
    // Checkpoints must never be a side effect of a commit.
    Result<void> ready = made->execute(QStringLiteral("PRAGMA wal_autocheckpoint=0"));
    if (ready && access == Access::ReadOnly)
        ready = made->execute(QStringLiteral("PRAGMA query_only=1"));
    if (!ready)
        return std::unexpected(ready.error());
    return made;
}

Result<void> Connection::checkDriver()
{
    if (!Connection({}, uniqueName()).m_database.isValid())
        return missingDriver();
    return {};
}

Result<void> Connection::execute(const QString& sql)
{
    QSqlQuery query(m_database);
    if (!query.exec(sql))
        return std::unexpected(sqliteError(m_path, query.lastError()));
    return {};
}

Result<QVariant> Connection::value(const QString& sql)
{
    QSqlQuery query(m_database);
    query.setForwardOnly(true);
    QVariant found;
    bool going = query.exec(sql) && query.next();
    if (going)
        found = query.value(0);
    // Read to the end: the statement's changes are committed, and may fail, only after its last row.
    while (going)
        going = query.next();
    if (query.lastError().isValid())
        return std::unexpected(sqliteError(m_path, query.lastError()));
    return found;
}

Result<void> Connection::forEachRow(const QString& sql,
                                    const std::function<Result<void>(const QSqlQuery&)>& take)
{
    Result<QSqlQuery> query = prepare(sql);
    if (!query)
        return std::unexpected(query.error());
    const bool going = query->exec();
    while (going && query->next()) {
        if (Result<void> taken = take(*query); !taken)
            return taken;
    }
    if (query->lastError().isValid())
        return std::unexpected(sqliteError(m_path, query->lastError()));
    return {};
}

Result<QSqlQuery> Connection::prepare(const QString& sql)
{
    QSqlQuery query(m_database);
    query.setForwardOnly(true);
    if (!query.prepare(sql))
        return std::unexpected(sqliteError(m_path, query.lastError()));
    return query;
}

Error sqliteError(const QString& path, const QSqlError& error)
{
    const QString detail =
        QStringLiteral("%1, SQLite code %2").arg(error.databaseText(), error.nativeErrorCode());
    const auto told = [&](ErrorCode code, const QString& message) {
        return Error{code, message.arg(path, detail)};
    };
    const int code = error.nativeErrorCode().toInt();
    switch (code == noRoomForIndexCode ? FullCode : code & 0xff) { // the higher bits only add details
    case FullCode:
        return told(ErrorCode::ReadOnly,
                    QStringLiteral("The disk of \"%1\" is full (%2). Acknowledged data is kept. Free some "
                                   "space."));
    case CorruptCode:
    case NotADatabaseCode:
        return told(ErrorCode::Damaged, QStringLiteral("The database \"%1\" is damaged (%2)."));
    case PermissionCode:
    case BusyCode:
    case LockedCode:
    case ReadOnlyCode:
    case CannotOpenCode:
        return told(
            ErrorCode::Unavailable,
            QStringLiteral("The database \"%1\" cannot be opened or written (%2). Nothing was changed. Give "
                           "this user write access to the file and its folder, and end other programs "
                           "that hold it open."));
    default:
        return told(ErrorCode::Internal,
                    QStringLiteral("Reading or writing the database \"%1\" failed (%2). Acknowledged data is "
                                   "kept. Check the disk, then start the node again."));
    }
}

Result<void> run(QSqlQuery& query, const QString& path)
{
    if (!query.exec())
        return std::unexpected(sqliteError(path, query.lastError()));
    return {};
}

QVariant blob(const QByteArray& bytes)
{
    return bytes.isNull() ? QByteArray("") : bytes;
}

} // namespace ringmaster
