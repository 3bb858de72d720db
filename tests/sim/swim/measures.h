// SPDX-License-Identifier: GPL-3.0-or-later
// The measurements of swimsim for clusters of one size. Each is determined by its seed.
#pragma once

#include "nodecore/engine/membership/swim/rules.h"

#include <QtGlobal>

namespace ringmaster::sim {

// The worst results of several seeds.
struct NewsMeasure {
    double joinKnownSeconds = 0;   // from writing a new member's record until all nodes have it
    double newsRounds = 0;         // until news has reached all nodes, in probe intervals
    double suspectedSeconds = 0;   // from a node's death until the first suspicion
    double downSeconds = 0;        // from the death until all nodes see it as down
    int starvedAccuses = 0;        // living members declared down because one node was frozen for 20 s
    double starvedBackSeconds = 0; // from its resumption until all see it as alive
};
NewsMeasure measureNews(int nodes, const SwimRules& rules, quint64 firstSeed, int seeds);

struct LossMeasure {
    int falseDeaths = 0;          // living members declared down by any node, counted once per incarnation
    double messagesPerSecond = 0; // sent by each node
    double bytesPerSecond = 0;
};
LossMeasure measureLoss(int nodes, const SwimRules& rules, double loss, std::chrono::minutes time,
                        quint64 seed);

} // namespace ringmaster::sim
