// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/editor/edit_command.h"

#include "nodecore/base/utf8.h"
#include "nodecore/client/rewrite.h"
#include "ui/session/words.h"
#include "ui/widgets/command/command_link.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

QString commandOf(const KeyEdit& edit, std::chrono::seconds timeLeft, ClusterSource& source)
{
    constexpr qsizetype longestArgument = 2000;
    const QStringList replacing{u"--context"_s, QString::fromLatin1(edit.opened.context)};
    QStringList put{u"put"_s};
    put += edit.newName || edit.opened.siblings.isEmpty() ? QStringList{u"--if-absent"_s} : replacing;
    if (const std::chrono::seconds ttl = edit.ttl.value_or(timeLeft); ttl.count() > 0)
        put << u"--ttl"_s << u"%1s"_s.arg(ttl.count());
    if (const QByteArray type = edit.contentType.value_or(keptValueOf(edit.opened.siblings).contentType);
        !type.isEmpty())
        put << u"--content-type"_s << QString::fromLatin1(type);
    const bool isArgument = edit.value.size() <= longestArgument && edit.value != "-" &&
                            visibleLines(textFromUtf8(edit.value)).toUtf8() == edit.value;
    put += keyArguments(edit.newName.value_or(edit.key).bytes(),
                        {isArgument ? textFromUtf8(edit.value) : u"-"_s});
    QString script = ringctlLine(source, put) + (isArgument ? QString() : u" < VALUE"_s);
    if (edit.newName)
        script += u" &&\n"_s +
                  ringctlLine(source, QStringList{u"delete"_s} + replacing + keyArguments(edit.key.bytes()));
    return script;
}

} // namespace ringmaster
