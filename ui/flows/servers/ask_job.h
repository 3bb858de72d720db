// SPDX-License-Identifier: GPL-3.0-or-later
// Opens the dialog of a job on the window's cluster.
#pragma once

#include "nodecore/admin/servers/job_request.h"
#include "nodecore/base/result.h"

class QWidget;

namespace ringmaster {

class Session;
class Theme;

// The session's JobKeeper takes the job when the user starts it. Fails with Conflict while that keeper runs
// another job. session and theme: must outlive the dialog, which is a child of `window`.
[[nodiscard]] Result<void> askJob(JobRequest request, Session& session, const Theme& theme, QWidget* window);

} // namespace ringmaster
