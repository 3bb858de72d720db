// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/values/value_file.h"

#include "nodecore/engine/version/sibling_set.h"
#include "ui/session/words.h"

#include <QCoreApplication>
#include <QFile>
#include <QFileInfo>

namespace ringmaster {
namespace {

struct ValueFileWords {
    Q_DECLARE_TR_FUNCTIONS(ValueFile)
};

} // namespace

Result<QByteArray> readValueFile(const QString& path)
{
    const QFileInfo info(path);
    const QString name = visibleText(info.fileName());
    if (!info.isFile()) // reading a pipe would block the window
        return failure(ErrorCode::Malformed, ValueFileWords::tr("%1 is not a file.").arg(name));
    if (info.size() > SiblingSet::maxValueBytes)
        return failure(ErrorCode::Malformed, ValueFileWords::tr("%1 is too large for a value.").arg(name));
    QFile file(path);
    const QByteArray content = file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    if (file.error() != QFile::NoError)
        return failure(ErrorCode::Malformed,
                       ValueFileWords::tr("%1 cannot be read: %2.").arg(name, file.errorString()));
    return content;
}

} // namespace ringmaster
