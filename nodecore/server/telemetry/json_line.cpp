// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/telemetry/json_line.h"

#include <QJsonDocument>
#include <QJsonObject>

namespace ringmaster {

QByteArray jsonLineOf(const LogEntry& entry, const QDateTime& at, const QString& node)
{
    QJsonObject texts;
    QJsonObject numbers;
    for (const LogField& field : entry.fields) {
        if (const auto* number = std::get_if<qint64>(&field.value))
            numbers.insert(QLatin1String(field.name), *number);
        else
            texts.insert(QLatin1String(field.name), textOf(field));
    }
    QJsonObject line{{QStringLiteral("time"), at.toUTC().toString(Qt::ISODateWithMs)},
                     {QStringLiteral("level"), QLatin1String(nameOf(entry.severity))},
                     {QStringLiteral("node"), node},
                     {QStringLiteral("event"), QLatin1String(entry.event)},
                     {QStringLiteral("message"), sentenceOf(entry)}};
    if (!texts.isEmpty())
        line.insert(QStringLiteral("text"), texts);
    if (!numbers.isEmpty())
        line.insert(QStringLiteral("number"), numbers);
    return QJsonDocument(line).toJson(QJsonDocument::Compact) + '\n';
}

} // namespace ringmaster
