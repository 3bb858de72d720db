// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/ringctl/parts/command.h"
#include "nodecore/admin/servers/server_findings.h"

namespace ringmaster::ctl {

// Also takes a newer record from the servers.
QMap<QString, ServerFindings> lookAtServers(ServerShell& shell, const QString& folder, ClusterRecord& record);

// "cluster status" for a cluster on servers. Asks the servers over ssh, and the nodes whether they serve.
ExitCode showServers(const Invocation& in);

} // namespace ringmaster::ctl
