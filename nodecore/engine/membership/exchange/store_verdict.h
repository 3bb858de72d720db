// SPDX-License-Identifier: GPL-3.0-or-later
// What a node's program must do with the store, after the members have told the node whose data it holds.
#pragma once

namespace ringmaster {

enum class StoreVerdict {
    Keep,     // go on running; the node itself refuses clients and peers if it has to wait
    SetAside, // the store is outdated, and complete replicas of all its slots serve: replace it
    Discard,  // the node has founded a cluster by mistake, and holds nothing: replace the store
    Stop,     // the node has founded a cluster by mistake, and has taken writes: an operator must decide
};

} // namespace ringmaster
