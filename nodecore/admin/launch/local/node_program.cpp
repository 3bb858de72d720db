// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/launch/local/node_program.h"

#include "nodecore/io/os/own_programs.h"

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

} // namespace ringmaster
