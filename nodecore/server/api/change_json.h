// SPDX-License-Identifier: GPL-3.0-or-later
// Writes planned and running changes of the ring as JSON; see resources/manual/clients/http-api.md for the
// format.
#pragma once

#include "nodecore/engine/node/services.h"
#include "nodecore/protocol/json_writer.h"

namespace ringmaster {

void writePlan(JsonWriter& json, const CountedPlan& plan);
void writeProgress(JsonWriter& json, const ClusterSight& cluster);
// Writes the field "transfers": data that is being copied to and from this node.
void writeTransfers(JsonWriter& json, const ClusterSight& cluster);

} // namespace ringmaster
