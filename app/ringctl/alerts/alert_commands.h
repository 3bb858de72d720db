// SPDX-License-Identifier: GPL-3.0-or-later
// alerts, alerts set, off, test and quiet.
#pragma once

#include "app/ringctl/parts/command.h"

namespace ringmaster::ctl {

QList<Command> alertCommands();

} // namespace ringmaster::ctl
