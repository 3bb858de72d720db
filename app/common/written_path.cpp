// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/common/written_path.h"

#include <QDir>

#include <pwd.h>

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

QString meantPath(const QString& written)
{
    QString path = withoutQuotes(written);
    const QString first = path.section(u'/', 0, 0);
    if (first == u"~" || first == u"$HOME" || first == u"${HOME}")
        path.replace(0, first.size(), QDir::homePath());
    else if (const passwd* user = first.startsWith(u'~') ? ::getpwnam(first.sliced(1).toUtf8()) : nullptr)
        path.replace(0, first.size(), QFile::decodeName(user->pw_dir));
    return path != written && QFileInfo::exists(written) ? written : path;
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
