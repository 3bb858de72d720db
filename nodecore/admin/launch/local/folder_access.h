// SPDX-License-Identifier: GPL-3.0-or-later
// Creates folders, and explains why a folder cannot be created or written.
#pragma once

#include "nodecore/base/result.h"

namespace ringmaster {

// Creates the folder and its parents, unless it exists. The error names the obstacle: a file, a full disk or
// a missing permission.
[[nodiscard]] Result<void> makeFolder(const QString& folder);

// Tries to write into the folder, and returns why that fails and what to do about it. If it succeeds now, the
// error says so.
Error whyNotWritable(const QString& folder);

} // namespace ringmaster
