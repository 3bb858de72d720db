// SPDX-License-Identifier: GPL-3.0-or-later
// Patterns of SCAN: * for any bytes, ? for one, [a-c] and [^a-c] for one of a class, \ before a literal byte.
#pragma once

#include <QByteArrayView>

namespace ringmaster {

// May take as many steps as the pattern's length times the text's length.
bool matchesGlob(QByteArrayView pattern, QByteArrayView text);
// Returns the bytes that every match begins with.
QByteArray literalPrefixOf(QByteArrayView pattern);

} // namespace ringmaster
