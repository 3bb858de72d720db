// SPDX-License-Identifier: GPL-3.0-or-later
// Syntax of HTTP/1.1 (RFC 9110, RFC 9112): the bytes that are allowed at each place.
#pragma once

#include <QByteArrayView>

#include <optional>

namespace ringmaster {

// Tokens are methods and field names.
bool isTokenByte(char byte);
bool isToken(QByteArrayView bytes);
// Control bytes are not allowed in field values, except tabs.
bool isFieldValue(QByteArrayView bytes);
// Bytes of a request target. Bytes from 0x80 are allowed, because curl sends paths as they were typed.
bool isTargetByte(char byte);

// Removes surrounding spaces and tabs.
QByteArrayView trimmedField(QByteArrayView value);
bool equalsIgnoringCase(QByteArrayView a, QByteArrayView b);
// Returns true if the comma-separated list contains the word, in any case.
bool listContains(QByteArrayView list, QByteArrayView word);
// Returns true if an Accept or Content-Type field names this media type, with any parameters. Ignores
// wildcards.
bool namesMediaType(QByteArrayView field, QByteArrayView type);

// Parses digits. Numbers that are too large become the largest possible one. Returns nothing for other text.
std::optional<qint64> saturatedNumber(QByteArrayView digits);

} // namespace ringmaster
