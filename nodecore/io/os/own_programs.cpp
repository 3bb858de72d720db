// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/os/own_programs.h"

#include <QCoreApplication>
#include <QDir>

namespace ringmaster {

using namespace Qt::StringLiterals;

QString ownProgramFolder()
{
    return QFileInfo(ownProgramPath()).path();
}

// admin/bundle/bundle_content.h has the layout: bin/NAME starts the loader libexec/NAME/NAME.
QString ownProgramPath()
{
    const QFileInfo process(QCoreApplication::applicationFilePath());
    const QString bundle = QDir::cleanPath(process.path() + u"/../.."_s);
    const QString name = process.fileName();
    const bool isLoader = process.filePath().endsWith(u"/libexec/%1/%1"_s.arg(name)) &&
                          QFileInfo::exists(process.path() + u"/program"_s);
    return isLoader ? QDir(bundle).filePath(u"bin/"_s + name) : process.filePath();
}

} // namespace ringmaster
