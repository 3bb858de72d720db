// SPDX-License-Identifier: GPL-3.0-or-later
// Encodes the fields of a protobuf message. A message is the concatenation of its fields.
#pragma once

#include <QByteArray>

namespace ringmaster::bench {

inline QByteArray varint(qint64 number)
{
    QByteArray bytes;
    for (; number >= 0x80; number >>= 7)
        bytes.append(static_cast<char>(number | 0x80));
    return bytes.append(static_cast<char>(number));
}

inline QByteArray field(int number, qint64 content)
{
    return varint(number << 3) + varint(content);
}

inline QByteArray field(int number, const QByteArray& content)
{
    return varint(number << 3 | 2) + varint(content.size()) + content;
}

} // namespace ringmaster::bench
