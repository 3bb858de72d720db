// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/opening.h"

#include "nodecore/io/files/durable_file.h"
#include "nodecore/io/sqlite/tables/schema.h"

#include <QDir>
#include <QFileInfo>

namespace ringmaster {

namespace {

// The store has values, the cluster's secrets and the hashes of passwords. A folder with other files may be
// shared on purpose, so there only the store's own files become private.
void makePrivate(const QString& directory)
{
    const QDir folder(directory);
    const auto all = QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot;
    const QStringList own = folder.entryList(
        QStringLiteral(
            "ringmaster.* store.* set-aside-* rebuilding alerts.json health-history sentinels.json")
            .split(u' '),
        all);
    if (own.size() == folder.entryList(all).size())
        keepFromOthers(directory);
    for (const QString& name : own) {
        if (!name.startsWith(QStringLiteral("store.id"))) // it would look like a copy, and is renewed anyway
            keepFromOthers(folder.filePath(name));
    }
}

Result<void> makeFolder(const QString& directory)
{
    // All folders that will contain a new name.
    QStringList parents;
    for (QString folder = directory; !QFileInfo::exists(folder); folder = parents.last())
        parents.append(QFileInfo(folder).path());
    if (!QDir().mkpath(directory)) {
        return failure(ErrorCode::Unavailable,
                       QStringLiteral("The data folder \"%1\" cannot be created. Check that the path is a "
                                      "folder and that this user may write there, or choose another one.")
                           .arg(directory));
    }
    makePrivate(directory);
    // An existing folder may have been created by a process that was killed before it could sync the parent.
    // If the parent is not readable, somebody else has created the folder.
    const QString parent = QFileInfo(directory).path();
    if (parents.isEmpty() && QFileInfo(parent).isReadable())
        parents.append(parent);
    for (const QString& folder : std::as_const(parents)) {
        if (Result<void> synced = syncFolder(folder); !synced)
            return synced;
    }
    return {};
}

Result<void> checkExistingDatabase(const StorePaths& paths)
{
    // An interrupted rebuild may have left these.
    QDir(paths.rebuilding).removeRecursively();
    if (QFileInfo::exists(paths.rebuilt))
        QFile::remove(paths.rebuilt);
    QFile verdict(paths.condemned);
    if (!verdict.open(QIODevice::ReadOnly))
        return checkHeader(paths.database).transform([](quint32) {});
    constexpr qint64 longestReason = 1000;
    return failure(ErrorCode::Damaged,
                   QStringLiteral("An earlier start has found damage, says \"%1\": %2")
                       .arg(paths.condemned, QString::fromUtf8(verdict.read(longestReason))));
}

Result<void> findOrMakeDatabase(const SqliteStoreOptions& options, const StorePaths& paths)
{
    if (QFileInfo::exists(paths.database))
        return checkExistingDatabase(paths);
    // SQLite would treat the log as belonging to the new database, and the writer would delete the sheets.
    for (const QString& log : {paths.log, paths.sheets}) {
        if (!QFileInfo::exists(log))
            continue;
        return failure(
            ErrorCode::Damaged,
            QStringLiteral(
                "\"%1\" is missing, but its log \"%2\" exists. If you still have the database, put it back.")
                .arg(paths.database, log));
    }
    if (QFileInfo::exists(paths.condemned))
        QFile::remove(paths.condemned);
    return QFileInfo::exists(paths.rebuilt) ? renameDurably(paths.rebuilt, paths.database)
                                            : createDatabase(paths.database, options.maxPages);
}

// SQLite considers everything that it reads from a log to be on the disk, and later checkpoints depend on
// this. After a failed sync this may be wrong until the machine restarts. A power failure could then leave a
// log with a gap beside a newer database. So the log is written again and synced.
Result<void> secureLog(const QString& log)
{
    return QFileInfo(log).size() > 0 ? rewriteDurably(log) : Result<void>();
}

// Without its log the database mostly looks sound, so nothing else shows the loss.
bool hasLostItsLog(const StorePaths& paths, const OpenMark& mark)
{
    return QFileInfo::exists(paths.database) && mark.state() == OpenMark::State::OfThisBoot &&
           !QFileInfo::exists(paths.log);
}

// Fills in only the connection and what it has loaded.
Result<OpenedDatabase> checkAndLoad(const SqliteStoreOptions& options, const StorePaths& paths,
                                    OpenMark::State lastEnd)
{
    Result<std::unique_ptr<Connection>> connection =
        Connection::open(paths.database, Connection::Access::ReadOnly);
    if (!connection)
        return std::unexpected(connection.error());
    if (QFileInfo(paths.database).size() <= options.checkUpToBytes) {
        if (Result<void> sound = checkPages(**connection); !sound)
            return std::unexpected(sound.error());
    }
    Result<LoadedStore> loaded = loadStore(**connection, paths.sheets);
    if (!loaded)
        return std::unexpected(loaded.error());
    Result<Examination> found = examine(**connection, *loaded, CommitMark::read(paths.commit), lastEnd);
    if (!found)
        return std::unexpected(found.error());
    if (!found->contradiction.isEmpty())
        return failure(
            ErrorCode::Damaged,
            QStringLiteral("The database \"%1\" is damaged: %2.").arg(paths.database, found->contradiction));
    return OpenedDatabase{
        .connection = std::move(*connection), .loaded = std::move(*loaded), .examination = std::move(*found)};
}

// Leaves the folder as it was found, so that the log can be put back.
Error refusalWithoutLog(Error error, const StorePaths& paths, const OpenMark& mark)
{
    if (QFileInfo(paths.log).size() == 0 && QFile::remove(paths.log))
        (void)mark.set(); // if this fails, the next start needs another actor
    if (error.code == ErrorCode::Damaged) {
        error.message.prepend(
            QStringLiteral("\"%1\" is missing, although the store was not closed. If you still have that "
                           "file, put it back. Without it: ")
                .arg(paths.log));
    }
    return error;
}

} // namespace

StorePaths::StorePaths(const QString& folder)
    : directory(QDir(folder).absolutePath())
    , database(directory + QStringLiteral("/ringmaster.db"))
    , log(database + QStringLiteral("-wal"))
    , sheets(database + QStringLiteral("-sheets"))
    , lock(directory + QStringLiteral("/ringmaster.lock"))
    , identity(directory + QStringLiteral("/store.id"))
    , open(directory + QStringLiteral("/store.open"))
    , commit(directory + QStringLiteral("/store.commit"))
    , reserve(directory + QStringLiteral("/store.reserve"))
    , condemned(directory + QStringLiteral("/store.damaged"))
    , rebuilding(directory + QStringLiteral("/rebuilding"))
    , rebuilt(database + QStringLiteral(".rebuilt"))
{}

Result<OpenedDatabase> openDatabase(const SqliteStoreOptions& options, const StorePaths& paths,
                                    const OpenMark& mark)
{
    if (Result<void> made = makeFolder(paths.directory); !made)
        return std::unexpected(made.error());
    // Take the lock before touching the database. POSIX releases SQLite's locks when any descriptor of the
    // file in the same process is closed, so two stores must never open the same file.
    Result<std::unique_ptr<StoreLock>> lock = StoreLock::take(paths.lock);
    if (!lock)
        return std::unexpected(lock.error());
    // The log and the database file use three eighths of the reserve (volume_room.h), the rest uses little.
    auto reserve = std::make_unique<ReserveFile>(paths.reserve, options.reserveBytes / 2);
    const OpenMark::State lastEnd = mark.state();
    const bool hasLostLog = hasLostItsLog(paths, mark);
    if (Result<void> there = findOrMakeDatabase(options, paths); !there)
        return std::unexpected(there.error());
    // Record the loss now, because the first connection creates an empty log.
    const Result<void> secured = hasLostLog ? mark.invalidate() : secureLog(paths.log);
    if (!secured)
        return std::unexpected(secured.error());

    Result<OpenedDatabase> opened = checkAndLoad(options, paths, lastEnd);
    if (!opened)
        return std::unexpected(hasLostLog ? refusalWithoutLog(opened.error(), paths, mark) : opened.error());
    opened->lock = std::move(*lock);
    opened->reserve = std::move(reserve);
    opened->hasLostLog = hasLostLog;
    return opened;
}

} // namespace ringmaster
