// SPDX-License-Identifier: GPL-3.0-or-later
// The mutants of nodecore/base/mutant.h with their names and the rules that they break. For ringsim_mutants.
#pragma once

#include "nodecore/base/mutant.h"
#include "tests/sim/scenario.h"

#include <QString>

#include <vector>

namespace ringmaster::sim {

struct MutantCase {
    Mutant mutant = Mutant::None;
    const char* name = "";
    const char* breaks = ""; // the rule that the mutant violates
    bool isQuick = false;    // caught after few seeds; ctest runs it
    // Returns whether a run of the scenario can detect the mutant. Null: every run can.
    bool (*needs)(const Scenario&) = nullptr;
    // Breaks the store on disk. Only ringsim_sqlite_mutants can detect it.
    bool isOfDisk = false;
    quint64 firstSeed = 1;
};

// Every mutant must be caught within this many seeds.
inline constexpr quint64 mutantSeeds = 5000;

const std::vector<MutantCase>& mutantCases();
// Activates the mutant in all nodes of this process.
void become(Mutant mutant);

} // namespace ringmaster::sim
