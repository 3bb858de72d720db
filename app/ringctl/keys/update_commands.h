// SPDX-License-Identifier: GPL-3.0-or-later
// counter add, set add and remove, map set, add and remove.
#pragma once

#include "app/ringctl/parts/command.h"

namespace ringmaster::ctl {

QList<Command> updateCommands();

} // namespace ringmaster::ctl
