// SPDX-License-Identifier: GPL-3.0-or-later
// Places the steps of a witness on a time axis. Pure arithmetic.
//
// Only the order of beginnings and ends matters for a violation, and steps of a millisecond may lie seconds
// apart. So the axis keeps the order, not the distances.
#pragma once

#include "nodecore/lab/check/report.h"

namespace ringmaster {

struct WitnessBar {
    int lane = 0;
    double left = 0; // 0 to 1
    double right = 0;
};

struct WitnessGeometry {
    std::vector<int> clients;     // by lane, ascending
    std::vector<WitnessBar> bars; // by step
};

WitnessGeometry witnessGeometry(const std::vector<check::Step>& steps);

} // namespace ringmaster
