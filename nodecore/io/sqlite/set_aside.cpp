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

// Returns the folder of the latest interrupted attempt if it can take these files, or else a new
// "set-aside-N". A database and its log must end up in one folder, or the newest commits are lost.
QString folderFor(const QStringList& files, const QDir& directory)
{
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
    const auto isThere = [&](const QString& file) {
        return QFileInfo::exists(placeIn(folder(interrupted), file));
    };
    return folder(interrupted > 0 && std::ranges::none_of(files, isThere) ? interrupted : highest + 1);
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
        return tl::make_unexpected(lock.error());
    // Move the database before its log. After a crash in between, the log alone is refused at the next start.
    // The database alone would open, without its newest commits.
    QStringList files{paths.identity,
                      paths.identity + QLatin1Char('2'),
                      paths.database + QStringLiteral("-shm"),
                      paths.database,
                      paths.log,
                      paths.sheets,
                      paths.open};
    files.removeIf([](const QString& file) { return !QFileInfo::exists(file); });
    const QString folder = folderFor(files, QDir(paths.directory));
    if (!QDir().mkpath(folder))
        return failure(ErrorCode::Unavailable,
                       QStringLiteral("The folder \"%1\" cannot be created.").arg(folder));
    Result<void> done =
        writeDurably(unfinishedMarkIn(folder), {}).and_then([&paths] { return syncFolder(paths.directory); });
    for (const QString& file : files)
        done = done.and_then([&] { return renameDurably(file, placeIn(folder, file)); });
    if (!done)
        return tl::make_unexpected(done.error());
    // The store has moved in any case. If the mark stays, the next store's database finds its name taken.
    if (QFile::remove(unfinishedMarkIn(folder)))
        (void)syncFolder(folder);
    return folder;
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

} // namespace ringmaster
