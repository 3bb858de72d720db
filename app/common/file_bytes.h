// SPDX-License-Identifier: GPL-3.0-or-later
// Reads a whole file.
#pragma once

#include "nodecore/base/result.h"

#include <QByteArray>
#include <QString>

namespace ringmaster::cli {

// path: a file, a pipe or a device; "-" is the standard input. Never returns a part of the content. Fails
// with Unavailable if the file cannot be opened or read to its end, and with TooLarge if it holds more than
// maxBytes.
[[nodiscard]] Result<QByteArray> bytesOfFile(const QString& path, qint64 maxBytes);

} // namespace ringmaster::cli
