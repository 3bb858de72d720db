// SPDX-License-Identifier: GPL-3.0-or-later
// Turns what a manager knows of servers and processes into the facts that diagnose() takes.
#pragma once

#include "nodecore/admin/health/health_check.h"
#include "nodecore/protocol/health/diagnosis.h"

namespace ringmaster {

// Returns nothing for an empty view.
std::optional<ManagerFacts> managerFactsOf(const ManagerView& view);

} // namespace ringmaster
