// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/tables/schema.h"

#include "nodecore/io/files/durable_file.h"
#include "nodecore/io/sqlite/segments/manifest.h"

#include <QFile>
#include <QtEndian>

namespace ringmaster {

namespace {

// https://www.sqlite.org/fileformat.html#the_database_header
constexpr qsizetype headerBytes = 100;
constexpr qsizetype writeVersionAt = 18;
constexpr qsizetype userVersionAt = 60;
constexpr qsizetype applicationIdAt = 68;
const char* const magic = "SQLite format 3"; // includes the terminating zero

QStringList creation()
{
    return {
        // Incremental: free pages can be returned to the volume (free_pages.h). It must be set before the
        // first table is created. Older files were created without it.
        QStringLiteral("PRAGMA auto_vacuum=2"),
        QStringLiteral("BEGIN"),
        QStringLiteral("PRAGMA application_id=%1").arg(ourApplicationId),
        QStringLiteral("PRAGMA user_version=%1").arg(schemaBeforePatches),
        QStringLiteral(
            "CREATE TABLE records(area INTEGER NOT NULL, name BLOB NOT NULL, live INTEGER NOT NULL, "
            "bytes BLOB NOT NULL, PRIMARY KEY(area, name)) WITHOUT ROWID"),
        QStringLiteral("CREATE TABLE slots(slotgroup INTEGER PRIMARY KEY, seq INTEGER NOT NULL, "
                       "summaries BLOB NOT NULL)"),
        QStringLiteral("CREATE TABLE journal(seq INTEGER PRIMARY KEY, changes BLOB NOT NULL)"),
    };
}

Result<void> makeTables(const QString& path, int maxPages)
{
    Result<std::unique_ptr<Connection>> connection = Connection::open(path, Connection::Access::Create);
    if (!connection)
        return std::unexpected(connection.error());
    QStringList statements = creation();
    if (maxPages > 0)
        statements.prepend(QStringLiteral("PRAGMA max_page_count=%1").arg(maxPages));
    for (const QString& statement : statements) {
        if (Result<void> done = (*connection)->execute(statement); !done)
            return done;
    }
    const Result<void> committed =
        segments::createManifest(**connection, segments::emptyManifest()).and_then([&] {
            return (*connection)->execute(QStringLiteral("COMMIT"));
        });
    if (!committed)
        return committed;
    // This must be last, because it writes the file's header outside of any transaction. If it fails, SQLite
    // reports no error, but returns the present mode.
    const Result<QVariant> mode = (*connection)->value(QStringLiteral("PRAGMA journal_mode=WAL"));
    if (!mode)
        return std::unexpected(mode.error());
    if (mode->toString() != QLatin1String("wal")) {
        return failure(ErrorCode::Unavailable,
                       QStringLiteral("The new database \"%1\" could not be switched to write-ahead logging "
                                      "(it stays in mode \"%2\"). It contains no data. Check the disk, and "
                                      "whether its file system supports shared memory. Then start again.")
                           .arg(path, mode->toString()));
    }
    return {};
}

std::unexpected<Error> damagedFile(const QString& path, const QString& what)
{
    return failure(ErrorCode::Damaged, QStringLiteral("\"%1\" %2.").arg(path, what));
}

} // namespace

Result<void> createDatabase(const QString& path, int maxPages)
{
    // Use another name until the database is complete, so that a file with the final name is never
    // incomplete.
    const QString unfinished = path + QStringLiteral(".new");
    const auto clear = [&unfinished] {
        for (const QString& suffix : {QString(), QStringLiteral("-journal"), QStringLiteral("-wal")})
            QFile::remove(unfinished + suffix);
    };
    clear();
    Result<void> made = makeTables(unfinished, maxPages);
    if (made)
        made = renameDurably(unfinished, path);
    if (!made)
        clear();
    return made;
}

Result<quint32> checkHeader(const QString& path)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly)) {
        return failure(ErrorCode::Unavailable,
                       QStringLiteral("\"%1\" cannot be read: %2. Give this user access to it.")
                           .arg(path, file.errorString()));
    }
    const QByteArray header = file.read(headerBytes);
    if (header.size() < headerBytes || !header.startsWith(QByteArray(magic, 16)))
        return damagedFile(path,
                           QStringLiteral("is not a SQLite database (its first bytes are wrong or missing)"));
    if (qFromBigEndian<quint32>(header.data() + applicationIdAt) != ourApplicationId) {
        return failure(
            ErrorCode::Foreign,
            QStringLiteral("\"%1\" is a database of another program. It was not changed. Choose another "
                           "data folder.")
                .arg(path));
    }
    const auto version = qFromBigEndian<quint32>(header.data() + userVersionAt);
    if (version == 0)
        return damagedFile(path, QStringLiteral("has schema version 0, which Ringmaster has never used"));
    if (static_cast<quint8>(header[writeVersionAt]) > 2) // SQLite would open the file read-only
        return damagedFile(path, QStringLiteral("has a file format that SQLite does not know"));
    if (version > schemaWithPatches && version != schemaInUpgrade) {
        return failure(
            ErrorCode::Newer,
            QStringLiteral("\"%1\" was written by a newer Ringmaster (schema %2; this version reads up to "
                           "%3). It was not changed. Start the newer version, or choose another data folder.")
                .arg(path, QString::number(version), QString::number(schemaWithPatches)));
    }
    return version;
}

Result<void> checkPages(Connection& connection)
{
    Result<QVariant> verdict = connection.value(QStringLiteral("PRAGMA quick_check(1)"));
    if (!verdict)
        return std::unexpected(verdict.error());
    if (verdict->toString() != QLatin1String("ok"))
        return damagedFile(connection.path(),
                           QStringLiteral("is damaged (%1)").arg(verdict->toString().simplified()));
    return {};
}

} // namespace ringmaster
