// SPDX-License-Identifier: GPL-3.0-or-later
// Whether a cluster numbers its rounds of reaping (storage/reap_rounds.h).
#pragma once

#include "nodecore/base/env/transport.h"
#include "nodecore/engine/wire/hello.h"

#include <algorithm>
#include <vector>

namespace ringmaster {

// Only the links tell. A node that has met nobody has no version in use yet, and older nodes may still join
// it; they would never store the numbers.
inline bool areRoundsNumbered(const Transport& transport, const std::vector<NodeId>& peers)
{
    return !peers.empty() && std::all_of(peers.begin(), peers.end(), [&transport](NodeId peer) {
        return transport.termsWith(peer).version >= firstVersionWithReapRounds;
    });
}

} // namespace ringmaster
