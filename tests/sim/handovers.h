// SPDX-License-Identifier: GPL-3.0-or-later
// Records which nodes have handed a key over to new owners.
//
// A node drops a key some time after an owner has confirmed that it holds the key. In between, that owner may
// learn of a newer ring and hand the key over. The drop is still safe if all new owners have the key.
#pragma once

#include "nodecore/engine/version/sibling_set.h"

#include <map>
#include <set>

namespace ringmaster::sim {

class Handovers {
public:
    // A node, and the digest of the rings that it knows.
    using View = std::pair<int, quint64>;
    struct Handover {
        SiblingSet set;
        std::set<int> newOwners;
        std::set<View> views; // of all running nodes, at the time of the handover
    };

    // Replaces the node's earlier handover of the key.
    void add(const Key& key, int node, Handover handover) { m_byKey[key][node] = std::move(handover); }

    // holders: the nodes that store all of `set`. Returns the holders, and each node that has handed `set`
    // over to them, directly or through other nodes. A ring change voids confirmations, so a handover counts
    // only if the dropping node had the same view at that time.
    std::set<int> coveredNodes(const Key& key, const SiblingSet& set, std::set<int> holders,
                               View droppingNode) const;

private:
    std::map<Key, std::map<int, Handover>> m_byKey;
};

} // namespace ringmaster::sim
