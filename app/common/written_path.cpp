// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/common/written_path.h"

#include <QDir>

namespace ringmaster::cli {

bool namesPath(const QString& argument)
{
    const QString word = QString(argument).remove(u'[').remove(u']');
    return word == u"FILE" || word == u"DIR" || word == u"PROGRAM";
}

QString withoutQuotes(const QString& text)
{
    const bool isQuoted =
        (text.startsWith(u'"') || text.startsWith(u'\'')) && text.indexOf(text.front(), 1) == text.size() - 1;
    return isQuoted ? text.sliced(1).chopped(1) : text;
}

Result<void> checkNeedsNoShell(const QString& path)
{
    if (path.isEmpty() || !QStringView(u"~$\"'").contains(path.front()) || QFileInfo::exists(path))
        return {};
    return failure(
        ErrorCode::Malformed,
        QStringLiteral("No shell has read the path %1. Write it in full, or begin it with ./").arg(path));
}

Result<void> checkFoldersAreUtf8(const QString& path)
{
    const QString absolute = QDir(path).absolutePath();
    const qsizetype replaced = absolute.indexOf(QChar::ReplacementCharacter);
    const QString folder = absolute.left(absolute.indexOf(u'/', replaced));
    if (replaced < 0 || QFileInfo::exists(folder))
        return {};
    return failure(ErrorCode::Malformed,
                   QStringLiteral("The name of the folder %1 is not UTF-8. Rename it, or use another folder.")
                       .arg(folder));
}

} // namespace ringmaster::cli
