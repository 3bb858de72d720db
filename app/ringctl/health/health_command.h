// SPDX-License-Identifier: GPL-3.0-or-later
// ringctl health.
#pragma once

#include "app/ringctl/parts/command.h"

namespace ringmaster::ctl {

QList<Command> healthCommands();

} // namespace ringmaster::ctl
