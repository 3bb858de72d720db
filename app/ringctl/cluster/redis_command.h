// SPDX-License-Identifier: GPL-3.0-or-later
// ringctl redis databases.
#pragma once

#include "app/ringctl/parts/command.h"

namespace ringmaster::ctl {

QList<Command> redisCommands();

} // namespace ringmaster::ctl
