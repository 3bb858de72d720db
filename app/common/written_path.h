// SPDX-License-Identifier: GPL-3.0-or-later
// Paths as people write them where no shell reads them: in a configuration file, in a variable of a compose
// file, or after "--option=".
#pragma once

#include "nodecore/base/result.h"

#include <QString>

namespace ringmaster::cli {

// True for the words by which a help text names a path, such as "FILE" and "[DIR]".
bool namesPath(const QString& argument);

// Removes one pair of quotes around the whole text.
QString withoutQuotes(const QString& text);

// Fails with Malformed if the path begins with "~", "$" or a quote, which only a shell understands: it would
// name another folder than the meant one. A path that exists as it is written passes, because it may hold
// data.
[[nodiscard]] Result<void> checkNeedsNoShell(const QString& path);

// Fails with Malformed if the path lies below a folder whose name is not UTF-8, such as the working folder or
// the home. Qt cannot name that folder, and would make another one beside it.
[[nodiscard]] Result<void> checkFoldersAreUtf8(const QString& path);

} // namespace ringmaster::cli
