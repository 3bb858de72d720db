// SPDX-License-Identifier: GPL-3.0-or-later
// Injects faults into one node, for /api/v1/faults. NodeFaults (host/) implements it.
#pragma once

#include "nodecore/server/api/fault_body.h"

namespace ringmaster {

class JsonWriter;
class ClusterSight;

class FaultPort {
public:
    virtual ~FaultPort() = default;

    // Applies the whole body or nothing. Returns Malformed, with the names of the members, if a peer is no
    // other member. A pause begins a moment later, so that the answer to this request is sent first.
    [[nodiscard]] virtual Result<void> apply(const FaultBody& body, const ClusterSight& cluster) = 0;
    // Writes the current faults as fields of the open object.
    virtual void writeInto(JsonWriter& json, const ClusterSight& cluster) const = 0;
};

} // namespace ringmaster
