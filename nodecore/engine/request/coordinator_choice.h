// SPDX-License-Identifier: GPL-3.0-or-later
// Which node coordinates a write, as far as this node knows the cluster. These functions change nothing.
//
// A write is coordinated by a primary, because the coordinator mints the dot; by a fallback only if no
// primary can be reached. Writes that have to meet at one node (isForFirstPrimary()) go to the first able
// primary.
#pragma once

#include "nodecore/engine/request/operation.h"
#include "nodecore/engine/request/replica_ranking.h"

#include <optional>
#include <vector>

namespace ringmaster {

// True if the primary lags, while a majority of the primaries answers in time. Otherwise the delay is this
// node's own, or everybody's, and writes that met at no common node would only disturb each other.
bool lagsBehindOthers(const PeerDirectory& peers, NodeId primary, const std::vector<NodeId>& primaries);
// True if any primary will do, and this node is an able one.
bool isCoordinatedAtOnce(const OperationPorts& ports, const PutRequest& request);
// Returns nothing if the ring changes, or if the best primary cannot take the write.
std::optional<NodeId> usualCoordinatorOf(const OperationPorts& ports, const ReplicaRanking& ranking,
                                         const PutRequest& request);
// Returns the primaries and then the fallbacks, to be tried in this order. Unable ones are marked as missing.
QuorumTally possibleCoordinators(const OperationPorts& ports, const PutRequest& request,
                                 const std::vector<NodeId>& damagedPrimaries);
bool hasAblePrimary(const OperationPorts& ports, const PutRequest& request,
                    const std::vector<NodeId>& damagedPrimaries);

// True if the write must go to a full primary first, although another primary could store it.
bool goesToFullPrimary(const OperationPorts& ports, const PutRequest& request);
bool isDecidedByStoppingPrimary(const OperationPorts& ports, const PutRequest& request);

} // namespace ringmaster
