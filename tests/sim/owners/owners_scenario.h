// SPDX-License-Identifier: GPL-3.0-or-later
// The scenarios of clients that own their keys: quorums are majorities, clocks are right, and the faults
// leave coordinators behind.
#pragma once

#include "tests/sim/scenario.h"

namespace ringmaster::sim {

// Keeps the cluster, the network and most faults of an ordinary scenario.
Scenario ownersScenarioFrom(const Scenario& ordinary);

bool hasOnlyOneFullDisk(const Scenario& scenario);

} // namespace ringmaster::sim
