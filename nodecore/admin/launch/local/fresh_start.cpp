// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/launch/local/fresh_start.h"

#include "nodecore/admin/launch/local/cluster_file.h"
#include "nodecore/admin/launch/local/cluster_folder.h"
#include "nodecore/io/files/durable_file.h"
#include "nodecore/io/sqlite/folder/store_lock.h"
#include "nodecore/io/sqlite/opening.h"

#include <QDir>
#include <QFileInfo>
#include <QUuid>

#include <memory>
#include <optional>
#include <vector>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

using NodeLocks = std::vector<std::unique_ptr<StoreLock>>;

QStringList nodeFoldersOf(const ClusterFile& file, const QString& clusterFolder)
{
    QStringList folders;
    for (const ClusterFile::Node& node : file.nodes)
        folders.append(QDir(clusterFolder).filePath(node.name));
    return folders;
}

Result<void> checkDeletable(const QString& folder)
{
    const QFileInfo info(folder);
    if (info.isSymLink())
        return failure(ErrorCode::Foreign,
                       u"%1 is a link to %2, which is not deleted. Replace the link by a folder first."_s.arg(
                           folder, info.symLinkTarget()));
    if (info.exists() && (!info.isDir() || !info.isWritable()))
        return failure(ErrorCode::Unavailable,
                       u"%1 is not a folder that this user may change."_s.arg(folder));
    return {};
}

Result<ClusterFile> readDeletableCluster(const QString& clusterFolder)
{
    return ClusterFile::read(clusterFolder)
        .and_then([&](const std::optional<ClusterFile>& file) -> Result<ClusterFile> {
            if (!file)
                return failure(ErrorCode::Absent, u"There is no cluster in %1."_s.arg(clusterFolder));
            for (const QString& node : nodeFoldersOf(*file, clusterFolder)) {
                const Result<void> checked =
                    checkDeletable(node).and_then([&] { return checkDeletable(dataFolderIn(node)); });
                if (!checked)
                    return std::unexpected(checked.error());
            }
            return *file;
        });
}

// While the locks are held, no other program starts a node or opens a store.
Result<NodeLocks> lockNodeFolders(const QStringList& nodeFolders)
{
    NodeLocks locks;
    for (const QString& node : nodeFolders) {
        for (const QString& path :
             {QDir(node).filePath(u"start.lock"_s), StorePaths(dataFolderIn(node)).lock}) {
            if (!QFileInfo(path).dir().exists())
                continue;
            auto lock = StoreLock::take(path);
            if (!lock)
                return std::unexpected(lock.error());
            locks.push_back(std::move(*lock));
        }
    }
    return locks;
}

Result<void> renameDataAside(const QStringList& nodeFolders, const QString& suffix)
{
    for (const QString& node : nodeFolders) {
        const QString data = dataFolderIn(node);
        if (!QFileInfo::exists(data))
            continue;
        if (Result<void> renamed = renameDurably(data, data + suffix); !renamed)
            return renamed;
    }
    return {};
}

// Returns the cause, with advice for each folder that stays aside.
Error renameDataBack(const QStringList& nodeFolders, const QString& suffix, Error cause)
{
    for (const QString& node : nodeFolders) {
        const QString data = dataFolderIn(node);
        if (QFileInfo::exists(data + suffix) && !renameDurably(data + suffix, data))
            cause.message += u"\nRename %1 to %2 before you start the cluster."_s.arg(data + suffix, data);
    }
    return cause;
}

// The folder stays if it has other files.
void deleteLogsAndFolder(const QString& nodeFolder)
{
    for (const QString& file : {u"node.log"_s, u"node.log.old"_s, u"node.pid"_s, u"start.lock"_s})
        QDir(nodeFolder).remove(file);
    QDir().rmdir(nodeFolder);
}

} // namespace

Result<void> checkNodeFolders(const QString& clusterFolder)
{
    return readDeletableCluster(clusterFolder).transform([](const ClusterFile&) {});
}

Result<void> deleteNodeFiles(const QString& nodeFolder)
{
    if (!QDir(dataFolderIn(nodeFolder)).removeRecursively())
        return failure(ErrorCode::Unavailable, u"%1 cannot be deleted."_s.arg(dataFolderIn(nodeFolder)));
    deleteLogsAndFolder(nodeFolder);
    return {};
}

Result<QStringList> prepareFreshStart(const QString& clusterFolder)
{
    Result<ClusterFile> file = readDeletableCluster(clusterFolder);
    if (!file)
        return std::unexpected(file.error());
    const QStringList nodes = nodeFoldersOf(*file, clusterFolder);
    const Result<NodeLocks> locks = lockNodeFolders(nodes);
    if (!locks)
        return std::unexpected(locks.error());

    for (ClusterFile::Node& node : file->nodes)
        node.isDone = false;
    file->hasServed = false;
    const QString suffix = u".reset-"_s + QUuid::createUuid().toString(QUuid::Id128).left(8);
    const Result<void> committed =
        renameDataAside(nodes, suffix).and_then([&] { return file->write(clusterFolder); });
    if (!committed)
        return std::unexpected(renameDataBack(nodes, suffix, committed.error()));

    QStringList leftovers;
    for (const QString& node : nodes) {
        if (QDir old(dataFolderIn(node) + suffix); !old.removeRecursively())
            leftovers.append(old.path());
        deleteLogsAndFolder(node);
    }
    return leftovers;
}

} // namespace ringmaster
