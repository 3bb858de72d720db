// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/set_aside.h"

#include "nodecore/io/files/durable_file.h"
#include "nodecore/io/sqlite/opening.h"

#include <QDir>
#include <QFileInfo>

#include <algorithm>

namespace ringmaster {

namespace {

// This empty file exists in a folder until all files of the store have arrived there.
QString unfinishedMarkIn(const QString& folder)
{
    return QDir(folder).filePath(QStringLiteral("unfinished"));
}

QString placeIn(const QString& folder, const QString& file)
{
    return QDir(folder).filePath(QFileInfo(file).fileName());
}

// Returns the files of the store that exist, in the order in which they are set aside. The database goes
// before its logs: a log alone is refused, but the database alone would open without its newest commits.
QStringList filesOf(const StorePaths& paths)
{
    QStringList files{paths.identity,
                      paths.identity + QLatin1Char('2'),
                      paths.database + QStringLiteral("-shm"),
                      paths.database,
                      paths.log,
                      paths.sheets,
                      paths.commit,
                      paths.condemned,
                      paths.open};
    files.removeIf([](const QString& file) { return !QFileInfo::exists(file); });
    return files;
}

// True if the files in the data folder can belong to the store whose first files are in `folder`.
bool isRestOf(const QString& folder, const StorePaths& paths)
{
    const bool hasDatabase = QFileInfo::exists(StorePaths(folder).database);
    return std::ranges::all_of(filesOf(paths), [&](const QString& file) {
        const bool followsDatabase =
            QStringList{paths.log, paths.sheets, paths.commit, paths.condemned, paths.open}.contains(file);
        return !QFileInfo::exists(placeIn(folder, file)) && (followsDatabase || !hasDatabase);
    });
}

// Returns the folder of the latest interrupted attempt if it belongs to this store, or else a new
// "set-aside-N". A database and its log must end up in one folder, or the newest commits are lost.
QString folderFor(const StorePaths& paths)
{
    const QDir directory(paths.directory);
    const QString stem = QStringLiteral("set-aside-");
    qint64 highest = 0;
    qint64 interrupted = 0;
    for (const QString& name : directory.entryList({stem + u'*'})) {
        const qint64 number = name.mid(stem.size()).toInt();
        highest = std::max(highest, number);
        if (QFileInfo::exists(unfinishedMarkIn(directory.filePath(name))))
            interrupted = std::max(interrupted, number);
    }
    const auto folder = [&](qint64 number) { return directory.filePath(stem + QString::number(number)); };
    return folder(interrupted > 0 && isRestOf(folder(interrupted), paths) ? interrupted : highest + 1);
}

Result<void> moveInto(const QString& folder, const QStringList& files)
{
    for (const QString& file : files) {
        if (Result<void> moved = renameDurably(file, placeIn(folder, file)); !moved)
            return moved;
    }
    return {};
}

Result<void> removeUnfinishedMark(const QString& folder)
{
    QFile mark(unfinishedMarkIn(folder));
    if (!mark.remove())
        return failure(
            ErrorCode::Unavailable,
            QStringLiteral("\"%1\" cannot be removed: %2").arg(mark.fileName(), mark.errorString()));
    (void)syncFolder(folder); // if the mark reappears, isRestOf() keeps the next store apart
    return {};
}

QString mergedMarkIn(const QString& folder)
{
    return QDir(folder).filePath(QStringLiteral("merged"));
}

} // namespace

Result<QString> setStoreAside(const QString& directory)
{
    const StorePaths paths(directory);
    const Result<std::unique_ptr<StoreLock>> lock = StoreLock::take(paths.lock);
    if (!lock)
        return std::unexpected(lock.error());
    QString folder = folderFor(paths);
    if (!QDir().mkpath(folder))
        return failure(ErrorCode::Unavailable,
                       QStringLiteral("The folder \"%1\" cannot be created.").arg(folder));
    return writeDurably(unfinishedMarkIn(folder), {})
        .and_then([&] { return syncFolder(paths.directory); })
        .and_then([&] { return moveInto(folder, filesOf(paths)); })
        .and_then([&] { return removeUnfinishedMark(folder); })
        .transform([&] { return folder; });
}

Result<void> undoInterruptedSetAside(const QString& directory)
{
    const StorePaths paths(directory);
    const auto isInterrupted = [&] { return QFileInfo::exists(StorePaths(folderFor(paths)).database); };
    if (!isInterrupted())
        return {};
    const Result<std::unique_ptr<StoreLock>> lock = StoreLock::take(paths.lock);
    if (!lock)
        return std::unexpected(lock.error());
    if (!isInterrupted())
        return {}; // the last holder of the lock was still at work
    const QString folder = folderFor(paths);
    QStringList files = filesOf(StorePaths(folder));
    std::ranges::reverse(files); // so that a crash leaves a state that setStoreAside() can leave too
    return moveInto(paths.directory, files)
        .and_then([&] { return removeUnfinishedMark(folder); })
        .transform([&] { QDir().rmdir(folder); });
}

std::vector<SetAsideStore> unmergedStoresIn(const QString& directory)
{
    std::vector<SetAsideStore> stores;
    for (const QFileInfo& folder :
         QDir(directory).entryInfoList({QStringLiteral("set-aside-*")}, QDir::Dirs)) {
        const StorePaths paths(folder.filePath());
        if (!QFileInfo::exists(paths.database) || QFileInfo::exists(mergedMarkIn(paths.directory)))
            continue;
        const qint64 bytes =
            QFileInfo(paths.database).size() + QFileInfo(paths.sheets).size() + QFileInfo(paths.log).size();
        stores.push_back({folder.fileName(), paths.directory, bytes});
    }
    std::sort(stores.begin(), stores.end(), [](const SetAsideStore& a, const SetAsideStore& b) {
        return std::pair(a.name.size(), a.name) < std::pair(b.name.size(), b.name);
    });
    return stores;
}

Result<void> markAsMerged(const QString& setAsideFolder)
{
    return writeDurably(mergedMarkIn(setAsideFolder),
                        "The keys of this folder were merged into its node; users and tokens were "
                        "not.\nDelete it after \"ringctl repair\" has copied them to the other replicas.\n");
}

Result<void> markAsRebuilt(const QString& setAsideFolder)
{
    return writeDurably(mergedMarkIn(setAsideFolder),
                        "This store is damaged. Its node has a copy of all that could be read.\nDelete it "
                        "when \"ringctl status\" reports neither a refill nor a loss.\n");
}

} // namespace ringmaster
