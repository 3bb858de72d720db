// SPDX-License-Identifier: GPL-3.0-or-later
// Runs one seed: a cluster of production nodes in one thread and in virtual time. First clients work while
// faults happen; then all faults heal and the cluster must converge; then the checkers run.
#pragma once

#include "tests/sim/judges.h"
#include "tests/sim/merging/merging_tally.h"
#include "tests/sim/owners/owners_tally.h"
#include "tests/sim/scenario.h"
#include "tests/sim/stock/stock_tally.h"
#include "tests/sim/trace.h"
#include "tests/support/virtual_disk.h"

namespace ringmaster::sim {

struct RunResult {
    std::vector<Violation> violations; // sorted by the moment at which they are visible
    quint64 events = 0;
    quint64 messages = 0;
    int operations = 0;
    Duration virtualTime{0};
    Duration healedAfter{0}; // from the end of the faults until convergence
    quint64 fingerprint = 0; // hash of all answers and their times; equal for equal runs
    MergingTally merging = {};
    StockTally stock = {};
    OwnersTally owners = {};
};

// The time limit for convergence after the last fault. A limit on transfers adds timeToTransferAll().
inline constexpr Duration healingBound = std::chrono::seconds(120);
// The time limits for convergence while a spared node is down, and for reaping the last tombstone afterwards.
// They include a minute's pause after a hint was damaged in flight.
inline constexpr Duration sparingBound = std::chrono::seconds(90);
inline constexpr Duration reapingBound = std::chrono::seconds(120);

// Creates the disks of the nodes. Call setDiskMaker() before the first run; by default all disks are in
// memory.
using DiskMaker = std::function<std::unique_ptr<VirtualDisk>(quint64 seed, int node)>;
void setDiskMaker(DiskMaker maker);

RunResult simulate(const Scenario& scenario, Trace& trace);

} // namespace ringmaster::sim
