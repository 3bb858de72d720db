// SPDX-License-Identifier: GPL-3.0-or-later
// The strict keys that a listing would miss if it looked only at the objects of R primaries.
#pragma once

#include "nodecore/engine/strict/acceptor.h"

#include <vector>

namespace ringmaster::strict {

// Adds to this node's reply the keys of its open votes, whose writes may have been acknowledged.
//
// Such a write is on a majority of the ring that decided it, which R primaries need not meet: R may be small,
// or the ring may have changed. Every node is asked for its hints, so that reply then gets the node's strict
// objects too.
void addStrictKeys(const Ports& ports, const Voter& voter, const wire::KeysRequest& request,
                   wire::KeysReply& reply);
// Its rehearsal; see Preloader.
void rehearseStrictKeys(StoreReader& reader, const Ports& ports, const Voter& voter,
                        wire::KeysRequest request);

// Of the rings whose votes have not moved yet. A member may occur more than once.
std::vector<NodeId> membersOfEarlierRings(const Electorate& electorate);

} // namespace ringmaster::strict
