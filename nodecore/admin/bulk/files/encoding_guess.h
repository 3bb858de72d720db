// SPDX-License-Identifier: GPL-3.0-or-later
// Tells the encoding of a file from a sample. Pure.
#pragma once

#include <QByteArrayView>
#include <QString>

namespace ringmaster {

// Returns the name of UTF-16 or UTF-32, with its byte order, if the file begins in one; otherwise an empty
// text.
QString wideEncodingOf(QByteArrayView beginning);

enum class NonUtf8 { Bytes, Windows1252, OtherText };
// sample: begins with the file's first line that is not UTF-8. followsUtf8: earlier lines were more than
// ASCII.
NonUtf8 kindOfNonUtf8(QByteArrayView sample, bool followsUtf8);

bool isAsciiOnly(QByteArrayView bytes);
// True for control codes, except those of text: tabs, line ends, the escape of colour codes, and the end mark
// of DOS.
bool isBinaryCode(char16_t code);

} // namespace ringmaster
