// SPDX-License-Identifier: GPL-3.0-or-later
// The options with which "ringctl cluster start --on" succeeds a lost cluster.
#pragma once

#include "app/ringctl/parts/command.h"
#include "nodecore/admin/servers/job_request.h"

namespace ringmaster::ctl {

QList<QCommandLineOption> rebuildOptions(); // --from-backup, --number, --unset, --authority
// Adds the backup to a request for a new cluster. The cluster keeps its name unless the request has one.
[[nodiscard]] Result<JobRequest> withBackup(const Invocation& in, Result<JobRequest> creation);

} // namespace ringmaster::ctl
