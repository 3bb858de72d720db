// SPDX-License-Identifier: GPL-3.0-or-later
// Converts UTF-8 to text without losing a leading byte order mark. QString::fromUtf8() drops it, which would
// remove three bytes of a key or a value.
#pragma once

#include <QByteArrayView>
#include <QString>
#include <QStringDecoder>

namespace ringmaster {

// For valid UTF-8, textFromUtf8(bytes).toUtf8() == bytes. Invalid parts become U+FFFD.
inline QString textFromUtf8(QByteArrayView bytes)
{
    QStringDecoder decoder(QStringDecoder::Utf8,
                           QStringDecoder::Flag::Stateless | QStringDecoder::Flag::ConvertInitialBom);
    return decoder(bytes);
}

// Returns true if a cut before the byte `at` would split a character.
inline bool continuesCharacter(QByteArrayView text, qsizetype at)
{
    return at < text.size() && (static_cast<uchar>(text.at(at)) & 0xC0U) == 0x80U;
}

inline constexpr QByteArrayView utf8ByteOrderMark("\xef\xbb\xbf");

// Returns true for a UTF-8 or UTF-16 byte order mark, which a reader of text files might not treat as part of
// the text.
inline bool beginsWithByteOrderMark(QByteArrayView bytes)
{
    return bytes.startsWith(utf8ByteOrderMark) || bytes.startsWith("\xff\xfe") ||
           bytes.startsWith("\xfe\xff");
}

} // namespace ringmaster
