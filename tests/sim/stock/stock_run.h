// SPDX-License-Identifier: GPL-3.0-or-later
// Runs a seed whose clients behave like stock ones, and checks their logins (rule 17) or their conditions
// (rule 16).
#pragma once

#include "tests/sim/simulation.h"

namespace ringmaster::sim {

RunResult runStockClients(const Scenario& scenario, Trace& trace);

} // namespace ringmaster::sim
