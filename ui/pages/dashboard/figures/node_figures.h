// SPDX-License-Identifier: GPL-3.0-or-later
// The figures of a node from two answers of its statistics.
#pragma once

#include "nodecore/client/cluster_snapshot.h"
#include "nodecore/protocol/history/node_figures.h"

namespace ringmaster {

// Returns nothing if the node was restarted in between.
std::optional<NodeFigures> figuresBetween(const ClientStats& before, const ClientStats& now);

} // namespace ringmaster
