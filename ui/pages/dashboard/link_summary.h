// SPDX-License-Identifier: GPL-3.0-or-later
// The links between the nodes in one line. The page Faults has their table. Pure.
#pragma once

#include "ui/pages/dashboard/figures/figure_sampler.h"

#include <map>

namespace ringmaster {

// "Slowest: n1 to n5, 1.0 ms. Broken: 1 link."
QString linkSummary(const ClusterFacts& facts, const std::map<QString, StatsAnswer>& answers);

} // namespace ringmaster
