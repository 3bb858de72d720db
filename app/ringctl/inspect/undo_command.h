// SPDX-License-Identifier: GPL-3.0-or-later
// undo: writes an earlier value of a key again, as a later version.
#pragma once

#include "app/ringctl/parts/command.h"

namespace ringmaster::ctl {

Command undoCommand();

} // namespace ringmaster::ctl
