// SPDX-License-Identifier: GPL-3.0-or-later
// A QtSql connection to one database file. Translates SQLite's errors.
//
// Must be created, used and destroyed on one thread. Its name is unique in the process, so several stores can
// coexist. All its queries must be destroyed before it.
#pragma once

#include "nodecore/base/result.h"

#include <QSqlDatabase>
#include <QSqlQuery>
#include <QVariant>

#include <functional>
#include <memory>

namespace ringmaster {

class Connection {
public:
    enum class Access {
        // Can neither write nor checkpoint. SQLite 3.7.0 to 3.51.2 may corrupt a WAL database if two
        // connections write or checkpoint at the same moment. Therefore each file has only one ReadWrite
        // connection.
        ReadOnly,
        ReadWrite, // the file must exist
        Create,
    };
    [[nodiscard]] static Result<std::unique_ptr<Connection>> open(const QString& path, Access access);
    // Loads Qt's SQLite driver, which is a plugin. Returns Unavailable if that fails. Touches no file.
    [[nodiscard]] static Result<void> checkDriver();
    ~Connection();
    Connection(const Connection&) = delete;
    Connection& operator=(const Connection&) = delete;

    [[nodiscard]] Result<void> execute(const QString& sql);
    // Returns the first column of the first row.
    [[nodiscard]] Result<QVariant> value(const QString& sql);
    // Runs the query and calls `take` for each row until one fails.
    [[nodiscard]] Result<void> forEachRow(const QString& sql,
                                          const std::function<Result<void>(const QSqlQuery&)>& take);
    // Returns a forward-only query that can be bound and run many times.
    [[nodiscard]] Result<QSqlQuery> prepare(const QString& sql);

    const QString& path() const { return m_path; }

private:
    Connection(QString path, QString name);

    QString m_path;
    QString m_name;
    QSqlDatabase m_database;
};

// Translates an SQLite error with the file at `path`. A full disk or a reached size limit becomes ReadOnly; a
// damaged file or one that is no database, Damaged; missing permission, a locked or missing file,
// Unavailable; everything else, including a failed sync, Internal.
Error sqliteError(const QString& path, const QSqlError& error);

// Runs a prepared query that returns no rows.
[[nodiscard]] Result<void> run(QSqlQuery& query, const QString& path);

// SQLite distinguishes an empty blob from NULL, and QtSql would bind a null QByteArray as NULL.
QVariant blob(const QByteArray& bytes);

} // namespace ringmaster
