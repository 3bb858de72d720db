// SPDX-License-Identifier: GPL-3.0-or-later
// Runs a ChangeDriver, and prints the member's states and the progress of its data.
#pragma once

#include "app/ringctl/parts/member_calls.h"
#include "nodecore/admin/changes/change_driver.h"

namespace ringmaster::ctl {

// Begins the change, with --force or --accept if given, and waits for its end. Returns Interrupted after
// Ctrl-C, and with --no-wait as soon as the change has begun; the change then continues.
ClientResult<ChangeEnd> runChange(const Invocation& in, const ChangeRequest& change, const ClientPlan& plan);

// The progress reports of all reachable members.
ClientResult<QList<ClientProgress>> progressOfAll(const Invocation& in);

} // namespace ringmaster::ctl
