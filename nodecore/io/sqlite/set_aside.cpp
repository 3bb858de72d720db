// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/set_aside.h"

#include "nodecore/io/files/durable_file.h"
#include "nodecore/io/sqlite/opening.h"

#include <QDir>
#include <QFileInfo>

#include <algorithm>

namespace ringmaster {

namespace {

// Returns "set-aside-1", or the first unused number.
QString unusedFolder(const QDir& directory)
{
    for (int number = 1;; ++number) {
        const QString name = QStringLiteral("set-aside-%1").arg(number);
        if (!directory.exists(name))
            return directory.filePath(name);
    }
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
    const QString folder = unusedFolder(QDir(paths.directory));
    if (!QDir().mkpath(folder))
        return failure(ErrorCode::Unavailable,
                       QStringLiteral("The folder \"%1\" cannot be created.").arg(folder));
    // Move the database before its log. After a crash in between, the log alone is refused at the next start.
    // The database alone would open, without its newest commits.
    const QStringList files{
        paths.identity, paths.identity + QLatin1Char('2'),       paths.database + QStringLiteral("-shm"),
        paths.database, paths.database + QStringLiteral("-wal"), paths.open};
    for (const QString& file : files) {
        if (!QFileInfo::exists(file))
            continue;
        const Result<void> moved = renameDurably(file, QDir(folder).filePath(QFileInfo(file).fileName()));
        if (!moved)
            return tl::make_unexpected(moved.error());
    }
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
            QFileInfo(paths.database).size() + QFileInfo(paths.database + QStringLiteral("-wal")).size();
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
