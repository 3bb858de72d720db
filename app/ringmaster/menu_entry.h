// SPDX-License-Identifier: GPL-3.0-or-later
// Puts a program that no package has installed into the user's menu of applications.
#pragma once

#include "nodecore/base/result.h"

namespace ringmaster {

// Writes a desktop entry that starts this program from its present folder, and the icon. Returns the entry's
// path. The menu hides the entry once the program is gone.
[[nodiscard]] Result<QString> addMenuEntry();

} // namespace ringmaster
