// SPDX-License-Identifier: GPL-3.0-or-later
// Runs a seed in which one disk fills at the beginning, and stays full while clients write, overwrite, delete
// and let TTLs end. The other disks must then reach a level (disk_level.h) before that disk has room again.
#pragma once

#include "tests/sim/simulation.h"

namespace ringmaster::sim {

inline constexpr quint64 firstFullDiskSeed = 9 * firstStrictSeed;

// Keeps the cluster of an ordinary scenario, and in half of the seeds its faults of links and processes.
Scenario fullDiskScenarioFrom(const Scenario& ordinary);

RunResult runBesideFullDisk(const Scenario& scenario, Trace& trace);

} // namespace ringmaster::sim
