// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/launch/local/node_program.h"

#include "nodecore/admin/launch/local/cluster_folder.h"
#include "nodecore/io/os/lock_holder.h"
#include "nodecore/io/os/own_programs.h"
#include "nodecore/io/sqlite/opening.h"
#include "nodecore/io/sqlite/upgrade/store_upgrade.h"

#include <QDir>
#include <QStandardPaths>

namespace ringmaster {

using namespace Qt::StringLiterals;

QString findNodeProgram(const QString& given)
{
    // The nodes run in their own folders.
    if (!given.isEmpty())
        return given.contains(u'/') ? QFileInfo(given).absoluteFilePath() : given;
    const QString beside = QDir(ownProgramFolder()).filePath(u"ringnode"_s);
    if (QFileInfo(beside).isExecutable())
        return beside;
    const QString found = QStandardPaths::findExecutable(u"ringnode"_s);
    return found.isEmpty() ? u"ringnode"_s : found;
}

// Nodes that the program has just started still have their old stores too, and do not count.
Result<void> checkBesideRunningNodes(const QString& program, const QString& clusterFolder)
{
    if (program != findNodeProgram({}))
        return {};
    for (const QFileInfo& other : QDir(clusterFolder).entryInfoList(QDir::Dirs | QDir::NoDotAndDotDot)) {
        const StorePaths store(dataFolderIn(other.filePath()));
        if (!isLockedByOtherProgram(store.lock, program))
            continue;
        if (const Result<void> fits = checkRollingUpgrade(store.database); !fits)
            return fits;
    }
    return {};
}

} // namespace ringmaster
