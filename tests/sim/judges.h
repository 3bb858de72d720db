// SPDX-License-Identifier: GPL-3.0-or-later
// Makes the history and its checkers part of the simulator's vocabulary.
#pragma once

#include "nodecore/lab/check/history/checkers.h"

namespace ringmaster::sim {

using namespace ringmaster::history;

} // namespace ringmaster::sim
