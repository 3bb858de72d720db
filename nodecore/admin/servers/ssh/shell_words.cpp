// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/ssh/shell_words.h"

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// Not '~': it would become a folder.
bool isPlain(QChar c)
{
    const ushort u = c.unicode();
    return (u >= 'a' && u <= 'z') || (u >= 'A' && u <= 'Z') || (u >= '0' && u <= '9') ||
           u"-_./:,@%+="_s.contains(c);
}

} // namespace

QString shellQuoted(const QString& word)
{
    if (!word.isEmpty() && std::all_of(word.begin(), word.end(), isPlain))
        return word;
    // Within single quotes only a single quote is special: close them, write \', open them again.
    return u'\'' + QString(word).replace(u'\'', u"'\\''"_s) + u'\'';
}

QString shellCommand(const QStringList& words)
{
    QStringList quoted;
    for (const QString& word : words)
        quoted.append(shellQuoted(word));
    // a=b would set a variable instead of running a program.
    if (!words.isEmpty() && quoted.first() == words.first() && words.first().contains(u'='))
        quoted.first() = u'\'' + words.first() + u'\'';
    return quoted.join(u' ');
}

QString shellVariable(const char* name, const QString& value)
{
    return QLatin1StringView(name) + u'=' + shellQuoted(value) + u'\n';
}

} // namespace ringmaster
