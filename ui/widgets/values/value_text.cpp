// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/values/value_text.h"

#include "nodecore/base/json_document.h"
#include "nodecore/base/utf8.h"
#include "nodecore/client/merge/json_spacing.h"
#include "ui/session/words.h"
#include "ui/widgets/values/raster_reader.h"

#include <QCoreApplication>
#include <QJsonDocument>

namespace ringmaster {

namespace {

constexpr qsizetype mostParsed = 16 * 1024 * 1024;
constexpr int bytesALine = 16;

bool looksLikeJson(const QByteArray& value)
{
    const QByteArray start = value.left(64).trimmed();
    return (start.startsWith('{') || start.startsWith('[')) && value.size() <= mostParsed &&
           !documentFrom(value).isNull();
}

ShownText shownOf(const QByteArray& utf8)
{
    const bool isCut = utf8.size() > mostValueShown;
    return {visibleLines(textFromUtf8(isCut ? utf8.left(mostValueShown) : utf8)), isCut};
}

} // namespace

bool isImage(const QByteArray& value)
{
    // A text may begin like a picture, for example with "BM".
    return !isUtf8(value.left(64)) && RasterReader(value).canRead();
}

ValueKind detectKind(const QByteArray& value)
{
    if (isImage(value))
        return ValueKind::Image;
    if (!isUtf8(value))
        return ValueKind::Hex;
    return looksLikeJson(value) ? ValueKind::Json : ValueKind::Text;
}

ShownText plainText(const QByteArray& value)
{
    if (isUtf8(value))
        return shownOf(value);
    const bool isCut = value.size() > mostValueShown / 4;
    return {visibleBytes(isCut ? value.left(mostValueShown / 4) : value), isCut};
}

std::optional<QByteArray> indentedWithin(const QByteArray& json, qsizetype mostBytes)
{
    const QByteArray lines = indentJson(json, mostBytes);
    return lines.size() <= mostBytes ? std::optional(lines) : std::nullopt;
}

ShownText indentedJson(const QByteArray& json)
{
    return shownOf(indentJson(json, mostValueShown));
}

ShownText hexDump(const QByteArray& value)
{
    const qsizetype mostBytes = mostValueShown / 5;
    const QByteArray bytes = value.left(mostBytes);
    QString text;
    text.reserve(bytes.size() * 5);
    for (qsizetype at = 0; at < bytes.size(); at += bytesALine) {
        const QByteArray line = bytes.mid(at, bytesALine);
        QString readable;
        for (const char c : line)
            readable += c >= 0x20 && c < 0x7f ? QLatin1Char(c) : QLatin1Char('.');
        text += QStringLiteral("%1  %2  %3\n")
                    .arg(at, 8, 16, QLatin1Char('0'))
                    .arg(QString::fromLatin1(line.toHex(' ')), -(bytesALine * 3 - 1))
                    .arg(readable);
    }
    return {text, bytes.size() < value.size()};
}

QString kindWords(const QByteArray& value, ValueKind kind)
{
    const auto tr = [](const char* text) { return QCoreApplication::translate("ValueText", text); };
    const QString size =
        value.size() < 1000 ? counted(value.size(), tr("byte"), tr("bytes")) : sizeWords(value.size());
    switch (kind) {
    case ValueKind::Json:
        return tr("%1, JSON").arg(size);
    case ValueKind::Image:
        return tr("%1, an image").arg(size);
    case ValueKind::Hex:
        return tr("%1, not text").arg(size);
    case ValueKind::Text:
        break;
    }
    return tr("%1, text").arg(size);
}

} // namespace ringmaster
