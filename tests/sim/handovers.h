// SPDX-License-Identifier: GPL-3.0-or-later
// Follows a key from owner to owner.
//
// Every confirmation is old when a node acts on it. Meanwhile the owner may have learnt of a newer ring, and
// passed the key on. It has kept its word if all of its heirs keep the key.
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
        std::set<int> heirs;
        std::set<View> views; // of all running nodes at that moment
    };

    // The node drops the set. Replaces its earlier handover of the key.
    void add(const Key& key, int node, Handover handover) { m_byKey[key][node] = std::move(handover); }

    // Returns the holders, which have seen all of this set, and each node whose handover of it ends at them.
    // A handover counts only if the dropper had its present view then: a change of rings voids confirmations.
    std::set<int> keepersOf(const Key& key, const SiblingSet& set, std::set<int> holders, View dropper) const;

private:
    std::map<Key, std::map<int, Handover>> m_byKey;
};

} // namespace ringmaster::sim
