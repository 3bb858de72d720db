// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/ringctl/parts/command.h"

namespace ringmaster::ctl {

// "cluster status" for a cluster on servers. Asks the servers over ssh, and the nodes whether they serve.
ExitCode showServers(const Invocation& in);

} // namespace ringmaster::ctl
