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
    // The node drops this set, and leaves it to the heirs. Replaces its earlier handover of the key.
    void add(const Key& key, int node, const SiblingSet& set, std::set<int> heirs);

    // Returns the holders, which have seen all of this set, and each node whose handover of it ends at them.
    std::set<int> keepersOf(const Key& key, const SiblingSet& set, std::set<int> holders) const;

private:
    struct Handover {
        SiblingSet set;
        std::set<int> heirs;
    };
    std::map<Key, std::map<int, Handover>> m_byKey;
};

} // namespace ringmaster::sim
