// SPDX-License-Identifier: GPL-3.0-or-later
// Converts the answers of a node into the plain types of the history.
#pragma once

#include "nodecore/engine/request/client_request.h"
#include "tests/sim/judges.h"

namespace ringmaster::sim {

PlainContext plain(const VersionVector& context);
// For an acknowledged operation that was answered with these siblings.
Operation answerOf(const SiblingSet& set);
Operation failureOf(const RequestFailure& failure);
std::vector<Holder> holdersOf(const QuorumReport& report, int nodes);

} // namespace ringmaster::sim
