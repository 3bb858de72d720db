// SPDX-License-Identifier: GPL-3.0-or-later
// Tells a binary file from a table whose cells are binary. Pure.
#pragma once

#include <QByteArrayView>

namespace ringmaster {

// True if the file's first bytes are no text, and no separator cuts them into regular rows.
bool isBinaryWithoutRows(QByteArrayView sample, bool isWholeFile);

} // namespace ringmaster
