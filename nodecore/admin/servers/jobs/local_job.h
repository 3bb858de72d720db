// SPDX-License-Identifier: GPL-3.0-or-later
// The jobs Configure, Retire and Destroy for a cluster on this machine. They share their steps on the ring
// with the jobs on servers. Repeating the request continues an interrupted job.
#pragma once

#include "nodecore/admin/servers/jobs/server_job.h"

namespace ringmaster {

// The caller holds the lock of the folder if the steps are to run.
[[nodiscard]] Result<void> runLocalJob(Job& job, const QString& folder, const PlanReady& planReady);

} // namespace ringmaster
