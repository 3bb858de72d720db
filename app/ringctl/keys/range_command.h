// SPDX-License-Identifier: GPL-3.0-or-later
// range: keys and their values in byte order.
#pragma once

#include "app/ringctl/parts/command.h"

namespace ringmaster::ctl {

Command rangeCommand();

} // namespace ringmaster::ctl
