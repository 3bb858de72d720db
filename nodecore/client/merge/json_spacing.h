// SPDX-License-Identifier: GPL-3.0-or-later
// Writes the tokens of JSON again, with other blanks and line ends between them. Pure.
#pragma once

#include <QByteArray>

namespace ringmaster {

// Without any.
QByteArray compactJson(QByteArrayView json);
// One line with a blank after each comma and colon, as Python writes it.
QByteArray spacedJson(QByteArrayView json);
// One member a line, in steps of two blanks. Deep JSON grows with the square of its size, so this ends early
// once it has more than `mostBytes`.
QByteArray indentJson(QByteArrayView json, qsizetype mostBytes);

} // namespace ringmaster
