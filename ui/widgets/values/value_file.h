// SPDX-License-Identifier: GPL-3.0-or-later
// Takes a value from a file.
#pragma once

#include "nodecore/base/result.h"

#include <QByteArray>

namespace ringmaster {

// Returns Malformed, with the file's name, if it is no plain file, is too large, or cannot be read.
[[nodiscard]] Result<QByteArray> readValueFile(const QString& path);

} // namespace ringmaster
