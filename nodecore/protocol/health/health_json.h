// SPDX-License-Identifier: GPL-3.0-or-later
// Fields that findings and reports share. What is read comes from another process, so all of it is bounded.
#pragma once

#include "nodecore/base/json_document.h"

#include <QDateTime>
#include <QJsonArray>
#include <QJsonValue>
#include <QStringList>
#include <QUrl>

#include <algorithm>
#include <expected>

namespace ringmaster::health_json {

inline constexpr qsizetype mostItems = 1000;
inline constexpr qsizetype longestText = 2000;

// The text reaches terminals and chats, so control characters become spaces.
inline QString text(const QJsonValue& value)
{
    QString read = value.toString().left(longestText);
    std::ranges::replace_if(
        read, [](QChar c) { return c.category() == QChar::Other_Control; }, u' ');
    return read;
}

inline QStringList texts(const QJsonValue& value)
{
    QStringList read;
    const QJsonArray array = value.toArray();
    for (qsizetype at = 0; at < std::min(array.size(), mostItems); ++at)
        read.append(text(array.at(at)));
    return read;
}

inline QDateTime time(const QJsonValue& value)
{
    return QDateTime::fromString(value.toString(), Qt::ISODateWithMs).toUTC();
}

inline QJsonValue of(const QDateTime& time)
{
    return time.isValid() ? QJsonValue(time.toUTC().toString(Qt::ISODateWithMs)) : QJsonValue();
}

// The error of these two is a sentence.
inline std::expected<QJsonObject, QString> answerOf(const QUrl& node, int status, const QByteArray& body)
{
    if (status == 200)
        return documentFrom(body).object();
    return std::unexpected(
        QStringLiteral("%1 answers with the status %2.").arg(node.authority()).arg(status));
}

inline std::expected<QJsonObject, QString> silenceOf(const QUrl& node, const QString& why)
{
    return std::unexpected(QStringLiteral("%1 does not answer: %2.").arg(node.authority(), why));
}

} // namespace ringmaster::health_json
