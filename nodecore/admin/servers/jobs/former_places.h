// SPDX-License-Identifier: GPL-3.0-or-later
// Steps for what a node has left on its earlier server, after a replacement that has kept its name.
#pragma once

#include "nodecore/admin/servers/jobs/install_steps.h"

namespace ringmaster {

// Adds a step that stops the old process and removes its files, or a note if its server cannot be changed
// now. places: of ClusterRecord::formerPlaces.
void addClearingOfFormerPlaces(ManagedCluster& cluster, QList<NodeRecord> places, NodeData data);

} // namespace ringmaster
