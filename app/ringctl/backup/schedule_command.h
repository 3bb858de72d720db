// SPDX-License-Identifier: GPL-3.0-or-later
// ringctl cluster schedule.
#pragma once

#include "app/ringctl/parts/command.h"

namespace ringmaster::ctl {

// Without the options that all jobs have.
Command scheduleCommand();

} // namespace ringmaster::ctl
