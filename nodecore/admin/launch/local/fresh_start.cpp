// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/launch/local/fresh_start.h"

#include "nodecore/admin/launch/local/cluster_file.h"
#include "nodecore/admin/launch/local/cluster_folder.h"

#include <QDir>

namespace ringmaster {

using namespace Qt::StringLiterals;

Result<void> deleteNodeFiles(const QString& nodeFolder)
{
    if (!QDir(dataFolderIn(nodeFolder)).removeRecursively())
        return failure(ErrorCode::Unavailable, u"%1 cannot be deleted."_s.arg(dataFolderIn(nodeFolder)));
    for (const QString& file : {u"node.log"_s, u"node.log.old"_s, u"node.pid"_s, u"start.lock"_s})
        QDir(nodeFolder).remove(file);
    QDir().rmdir(nodeFolder);
    return {};
}

Result<void> prepareFreshStart(const QString& clusterFolder)
{
    return ClusterFile::read(clusterFolder).and_then([&](std::optional<ClusterFile> file) -> Result<void> {
        if (!file)
            return failure(ErrorCode::Absent, u"There is no cluster in %1."_s.arg(clusterFolder));
        for (ClusterFile::Node& node : file->nodes) {
            if (const Result<void> deleted = deleteNodeFiles(QDir(clusterFolder).filePath(node.name));
                !deleted)
                return deleted;
            node.isDone = false;
        }
        file->hasServed = false;
        return file->write(clusterFolder);
    });
}

} // namespace ringmaster
