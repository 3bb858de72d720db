// SPDX-License-Identifier: GPL-3.0-or-later
// Selects the next member to probe. Each round contains every member once, in a new random order. So a dead
// member is probed within two rounds, and the members do not all probe the same one at once.
#pragma once

#include "nodecore/base/env/random.h"
#include "nodecore/base/types.h"

#include <vector>

namespace ringmaster {

class SwimProbeOrder {
public:
    // Inserts the member at a random place, so that nodes that learn of it at the same time do not all probe
    // it at the same time.
    void add(NodeId member, Random& random);
    void remove(NodeId member);
    size_t size() const { return m_members.size(); }
    // Requires size() > 0.
    NodeId next(Random& random);
    NodeId any(Random& random) const { return m_members[random.below(m_members.size())]; }

private:
    std::vector<NodeId> m_members;
    size_t m_next = 0;
};

} // namespace ringmaster
