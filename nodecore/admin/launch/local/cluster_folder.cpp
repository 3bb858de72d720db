// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/launch/local/cluster_folder.h"

#include <QDir>
#include <QStandardPaths>

namespace ringmaster {

QString defaultClusterFolder()
{
    // Without a home directory, Qt returns a folder in the root of the file system.
    if (qEnvironmentVariableIsEmpty("HOME") && qEnvironmentVariableIsEmpty("XDG_DATA_HOME"))
        return {};
    const QString base = QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation);
    return QDir(base).filePath(QStringLiteral("ringmaster/local"));
}

QString serversFolder()
{
    const QString base = QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation);
    return QDir(base).filePath(QStringLiteral("ringmaster/servers"));
}

QString dataFolderIn(const QString& nodeFolder)
{
    return QDir(nodeFolder).filePath(QStringLiteral("data"));
}

bool holdsData(const QString& nodeFolder)
{
    return !QDir(dataFolderIn(nodeFolder)).isEmpty();
}

} // namespace ringmaster
