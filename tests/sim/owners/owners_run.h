// SPDX-License-Identifier: GPL-3.0-or-later
// Runs a seed whose clients own their keys, and checks rule 17: each key ends as the last acknowledged
// request left it.
#pragma once

#include "tests/sim/simulation.h"

namespace ringmaster::sim {

RunResult runOwners(const Scenario& scenario, Trace& trace);

} // namespace ringmaster::sim
