// SPDX-License-Identifier: GPL-3.0-or-later
// Reads and builds JSON without losing bytes of a key or a value.
#pragma once

#include "nodecore/base/utf8.h"

#include <QByteArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <optional>

namespace ringmaster {

// As QJsonDocument::fromJson(), which drops a byte order mark at the beginning of a text; this keeps it.
inline QJsonDocument documentFrom(QByteArray json, QJsonParseError* error = nullptr)
{
    // An escaped one is kept. A quote before a mark begins a text or, escaped itself, stands inside one.
    json.replace("\"\xef\xbb\xbf", "\"\\ufeff");
    return QJsonDocument::fromJson(json, error);
}

// Validates an object or an array. The offset of an error counts the bytes as they were given.
inline QJsonParseError jsonErrorIn(const QByteArray& json)
{
    QJsonParseError error;
    QJsonDocument::fromJson(json, &error);
    return error;
}

// Returns the bytes of {"name": "text"} or {"name_base64": "..."}; nothing if neither field exists and is
// valid.
inline std::optional<QByteArray> bytesField(const QJsonObject& object, const QString& name)
{
    const QJsonValue text = object.value(name);
    if (text.isString()) {
        // A single surrogate ("\ud800") is no character and has no bytes; toUtf8() would return "?".
        const QString characters = text.toString();
        return characters.isValidUtf16() ? std::optional(characters.toUtf8()) : std::nullopt;
    }
    const QJsonValue encoded = object.value(name + QLatin1StringView("_base64"));
    if (!text.isUndefined() || !encoded.isString())
        return std::nullopt;
    auto decoded = QByteArray::fromBase64Encoding(encoded.toString().toLatin1(),
                                                  QByteArray::AbortOnBase64DecodingErrors);
    return decoded ? std::optional(std::move(*decoded)) : std::nullopt;
}

// Sets "name" if the bytes are UTF-8, otherwise "name_base64".
inline void setBytesField(QJsonObject& object, const QString& name, const QByteArray& bytes)
{
    if (bytes.isValidUtf8())
        object.insert(name, textFromUtf8(bytes));
    else
        object.insert(name + QLatin1StringView("_base64"), QString::fromLatin1(bytes.toBase64()));
}

} // namespace ringmaster
