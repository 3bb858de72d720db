// SPDX-License-Identifier: GPL-3.0-or-later
// What all jobs on servers share: the locks, the unfinished job in the record, and the choice of the planner.
#pragma once

#include "nodecore/admin/servers/jobs/job.h"

namespace ringmaster {

// Called when the plan is complete. Returns true to have its steps carried out.
using PlanReady = std::function<bool()>;

// The caller holds the lock of the folder if the steps are to run.
[[nodiscard]] Result<void> runServerJob(Job& job, const QString& folder, ServerShell& shell,
                                        const PlanReady& planReady);

} // namespace ringmaster
