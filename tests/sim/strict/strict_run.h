// SPDX-License-Identifier: GPL-3.0-or-later
// Runs a scenario's faults and ring changes against clients of strict keys (rule 16).
#pragma once

#include "tests/sim/simulation.h"

namespace ringmaster::sim {

// Adds bad disks and a wrong clock. Leaves out only what voids the promise: the loss of a majority of a key's
// disks.
void fitToStrictKeys(Scenario& scenario);
RunResult runStrictKeys(const Scenario& scenario, Trace& trace);

} // namespace ringmaster::sim
