// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/forms/write_command.h"

#include "nodecore/base/utf8.h"
#include "ui/widgets/command/command_link.h"

namespace ringmaster {

QString writeCommand(const WriteOrder& order, const ValueEdit::Content& value, const QStringList& options,
                     ClusterSource& source)
{
    QStringList put = QStringList{QStringLiteral("put")} + options;
    if (!order.context.isEmpty())
        put << QStringLiteral("--context") << QString::fromLatin1(order.context);
    if (order.ifAbsent)
        put << QStringLiteral("--if-absent");
    if (!order.value.contentType.isEmpty())
        put << QStringLiteral("--content-type") << QString::fromLatin1(order.value.contentType);
    if (order.value.ttl.count() > 0)
        put << QStringLiteral("--ttl") << QStringLiteral("%1s").arg(order.value.ttl.count());
    const QString dash = QStringLiteral("-");
    if (value.label.isEmpty() && value.bytes != "-" && !value.bytes.contains('\0'))
        return ringctlLine(source, put + keyArguments(order.key.bytes(), {textFromUtf8(value.bytes)}));
    const QString fromInput = ringctlLine(source, put + keyArguments(order.key.bytes(), {dash}));
    if (!value.path.isEmpty())
        return QStringLiteral("%1 < '%2'")
            .arg(fromInput, QString(value.path).replace(u'\'', QStringLiteral("'\\''")));
    if (value.label.isEmpty())
        return QStringLiteral("echo %1 | base64 -d | %2")
            .arg(QString::fromLatin1(value.bytes.toBase64()), fromInput);
    const QStringList get{QStringLiteral("get"), QStringLiteral("--raw")};
    return QStringLiteral("%1 | %2").arg(ringctlLine(source, get + keyArguments(order.key.bytes())),
                                         fromInput);
}

} // namespace ringmaster
