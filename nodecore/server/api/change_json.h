// SPDX-License-Identifier: GPL-3.0-or-later
// Makes the answers about planned and running changes of the ring from the views of the engine.
#pragma once

#include "nodecore/engine/node/services.h"
#include "nodecore/protocol/answers/ring_change.h"

namespace ringmaster {

ClientPlan planAnswer(const CountedPlan& counted);
ClientProgress progressAnswer(const ClusterSight& cluster);
// The data that is being copied to and from this node.
QList<ClientTransfer> transfersAnswer(const ClusterSight& cluster);

} // namespace ringmaster
