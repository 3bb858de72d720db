// SPDX-License-Identifier: GPL-3.0-or-later
// Checks the bounds of a run: the size of its messages, and the time of its probes.
#pragma once

#include "nodecore/lab/check/history/checkers.h"

#include <optional>
#include <vector>

namespace ringmaster::history {

// The largest answer that a peer can request; it may be exceeded by one object.
inline constexpr qsizetype maxMessageBytes = 1024 * 1024;
// Checks rule 10 for the largest message of a run. Returns the violation, or nothing.
std::optional<QString> checkMessageSize(qsizetype largestMessage, qsizetype largestObject);

// Checks rule 11: every probe must have been answered.
std::vector<Violation> checkProbes(const History& history);

} // namespace ringmaster::history
