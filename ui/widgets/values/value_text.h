// SPDX-License-Identifier: GPL-3.0-or-later
// A value in the forms in which a person can read it: text, indented JSON, and bytes. Pure functions. Only
// what is shown is cut or changed, never the value.
#pragma once

#include <QByteArray>
#include <QString>

#include <optional>

namespace ringmaster {

enum class ValueKind { Text, Json, Hex, Image };

// Json: an object or an array. Image: by the first bytes, for the formats of RasterReader. Hex: not UTF-8.
ValueKind detectKind(const QByteArray& value);
bool isImage(const QByteArray& value);

// The longest text that a view lays out; larger values are cut there.
inline constexpr qsizetype mostValueShown = 256 * 1024;

struct ShownText {
    QString text;
    bool isCut = false;
    friend bool operator==(const ShownText&, const ShownText&) = default;
};

// Characters that would rearrange the text are escaped. Bytes that are not UTF-8 are shown as \xNN.
ShownText plainText(const QByteArray& value);

// The same tokens in the same order, one member a line, indented by two blanks: numbers keep their digits and
// members their order, which a parser would not promise. Returns nothing if the result would have more
// than mostBytes. REQUIRES: valid JSON.
std::optional<QByteArray> indentedWithin(const QByteArray& json, qsizetype mostBytes);
// As plainText().
ShownText indentedJson(const QByteArray& json);

// "00000010  68 65 6c 6c 6f ...  hello...", 16 bytes a line.
ShownText hexDump(const QByteArray& value);

// "18 bytes, UTF-8", "2.1 kB, JSON", "4.0 kB, not text".
QString kindWords(const QByteArray& value, ValueKind kind);

} // namespace ringmaster
