// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/upkeep/workspace.h"

namespace ringmaster {

namespace {

Result<void> prepareForWriting(Connection& connection, const SqliteStoreOptions& options)
{
    QStringList statements{
        // A fold passes each page once, so a larger cache would only be slower to search.
        QStringLiteral("PRAGMA cache_size=-2048"),
        // Debian's SQLite overwrites deleted data by default, so each deleted journal row would be written to
        // the log again.
        QStringLiteral("PRAGMA secure_delete=0"),
        // Cutting the log also frees the blocks that it has reserved, so stay well above that size.
        QStringLiteral("PRAGMA journal_size_limit=%1")
            .arg(2 * options.checkpointBytes + options.reserveBytes),
    };
    if (options.maxPages > 0)
        statements.append(QStringLiteral("PRAGMA max_page_count=%1").arg(options.maxPages));
    // Check that the write lock is available.
    statements << QStringLiteral("BEGIN IMMEDIATE") << QStringLiteral("ROLLBACK");
    for (const QString& statement : std::as_const(statements)) {
        if (Result<void> done = connection.execute(statement); !done)
            return done;
    }
    return {};
}

} // namespace

Result<Workspace> Workspace::open(const QString& path, const SqliteStoreOptions& options,
                                  segments::SharedManifest& manifest, VolumeRoom& volume)
{
    Result<std::unique_ptr<Connection>> opened = Connection::open(path, Connection::Access::ReadWrite);
    if (!opened)
        return std::unexpected(opened.error());
    Connection& connection = **opened;
    Result<std::unique_ptr<KeyedTables>> tables =
        prepareForWriting(connection, options).and_then([&] { return KeyedTables::on(connection); });
    if (!tables)
        return std::unexpected(tables.error());
    Result<std::unique_ptr<FreePages>> freePages = FreePages::of(connection, **tables, options.foldBytes);
    if (!freePages)
        return std::unexpected(freePages.error());
    Result<std::unique_ptr<segments::Editor>> editor = segments::Editor::on(connection, **tables, manifest);
    if (!editor)
        return std::unexpected(editor.error());
    return Workspace{.volume = volume,
                     .connection = std::move(*opened),
                     .tables = std::move(*tables),
                     .freePages = std::move(*freePages),
                     .editor = std::move(*editor),
                     .log = WriteAheadLog(connection, volume, options.checkpointBytes, options.reserveBytes)};
}

} // namespace ringmaster
