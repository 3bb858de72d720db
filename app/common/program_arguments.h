// SPDX-License-Identifier: GPL-3.0-or-later
// The arguments of main(), decoded without loss.
#pragma once

#include "nodecore/base/result.h"

#include <QStringList>

namespace ringmaster::cli {

// Returns the arguments without the program's name. Fails with Malformed, and names the argument, if one is
// not UTF-8. (QCoreApplication::arguments() would silently replace the invalid bytes.) Also fails if a bundle
// lies in such a folder.
[[nodiscard]] Result<QStringList> programArguments(int argc, char** argv);

} // namespace ringmaster::cli
