// SPDX-License-Identifier: GPL-3.0-or-later
// ringctl lock: runs a command while it holds a lease.
#pragma once

#include "app/ringctl/parts/command.h"

namespace ringmaster::ctl {

Command lockCommand();

} // namespace ringmaster::ctl
