// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/ringctl/parts/command.h"

namespace ringmaster::ctl {

// cluster retire, upgrade, renew, schedule, adopt, save-authority, bundle, destroy, continue, abandon
QList<Command> jobCommands();

} // namespace ringmaster::ctl
