// SPDX-License-Identifier: GPL-3.0-or-later
// Words that both views of the page Replicas use.
#pragma once

#include "nodecore/client/inspection/replica_views.h"
#include "ui/session/cluster_facts.h"

namespace ringmaster {

// "slot 12" or "slots 0 to 4 095".
QString slotRangeWords(SlotRange range);
// "n1:4 (12 B), n2:1 (deleted)", "nothing", or why the copy cannot be shown.
QString copyWords(const ClusterFacts& facts, const ClientCopy& copy);

} // namespace ringmaster
