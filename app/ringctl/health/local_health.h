// SPDX-License-Identifier: GPL-3.0-or-later
// "ringctl health --local": whether the ringnode processes of this machine or container serve. It needs no
// address and no credentials, so it can be the health check of an image.
#pragma once

#include "app/ringctl/parts/command.h"

namespace ringmaster::ctl {

// Returns Ok if there is a node and all serve, and otherwise 1, as container engines expect.
ExitCode checkLocalNodes(const Invocation& in);

} // namespace ringmaster::ctl
