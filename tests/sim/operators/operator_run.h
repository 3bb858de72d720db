// SPDX-License-Identifier: GPL-3.0-or-later
// Runs an OperatorPlan on a cluster of its own, with clients, and judges it:
//
//   1. No acknowledged value is missing, and no read calls its key absent, unless a loss was reported before.
//   2. No replaced, deleted or foreign value appears.
//   3. After each act the cluster converges, without any help but the acceptance of a reported loss.
//  15. A loss is reported only if W disks were harmed, and a store is set aside only if it was.
#pragma once

#include "tests/sim/judges.h"
#include "tests/sim/operators/operator_plan.h"
#include "tests/sim/trace.h"

namespace ringmaster::sim {

// The violations have no moment: the run is not part of the history of its seed.
std::vector<Violation> runOperatorPlan(const OperatorPlan& plan, Trace& trace);

// Accepts each loss that a running node reports, as far as the node allows that yet.
void acceptReportedLosses(VirtualCluster& cluster);

} // namespace ringmaster::sim
