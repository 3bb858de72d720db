// SPDX-License-Identifier: GPL-3.0-or-later
// On servers, nodes come and go by jobs, which also install the program and issue or revoke keys.
#pragma once

#include "nodecore/admin/servers/job_request.h"
#include "nodecore/base/result.h"
#include "ui/flows/changes/ring_order.h"

namespace ringmaster {

// Returns the job that carries these orders out; nothing if they add and remove no node. Fails with Conflict
// if no single job does.
[[nodiscard]] Result<std::optional<JobRequest>> jobOfPlan(const QList<RingOrder>& orders);

} // namespace ringmaster
