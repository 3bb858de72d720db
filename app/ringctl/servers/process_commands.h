// SPDX-License-Identifier: GPL-3.0-or-later
// Commands on the node processes of a cluster, on this machine or on servers.
#pragma once

#include "app/ringctl/parts/command.h"
#include "nodecore/admin/servers/server_status.h"

namespace ringmaster::ctl {

// cluster stop, kill, pause, resume, status, logs
QList<Command> processCommands();
// On the node of the first argument.
ExitCode actOnNode(const Invocation& in, NodeAct act);

} // namespace ringmaster::ctl
