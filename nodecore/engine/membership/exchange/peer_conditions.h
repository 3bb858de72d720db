// SPDX-License-Identifier: GPL-3.0-or-later
// The condition of the store of each linked peer, and since when this node has known it.
//
// A comparison with a peer proves something only if the peer's condition was known when it began. A node that
// has lost its disk, for example, learns that from its first member table; until its new record is durable,
// the others still have the record of its previous life. A plain value.
#pragma once

#include "nodecore/base/env/clock.h"
#include "nodecore/engine/membership/table/member_table.h"
#include "nodecore/engine/wire/hello.h"
#include "nodecore/engine/wire/store_condition.h"

#include <map>

namespace ringmaster {

class PeerConditions {
public:
    void linked(const Hello& peer);
    void unlinked(NodeId peer) { m_peers.erase(peer); }
    void reported(NodeId peer, StoreCondition condition);
    // Call this after any of the above, and when the table has changed. Returns the peers whose condition has
    // become known, or has changed.
    std::vector<NodeId> refresh(const MemberTable& table, MonoTime now);

    // Returns nothing unless the peer has had one known condition from that time until now.
    std::optional<StoreCondition> since(NodeId peer, MonoTime began) const;
    std::optional<StoreCondition> now(NodeId peer) const;

private:
    struct Peer {
        quint64 process = 0;
        StoreCondition reported = StoreCondition::Complete;
        std::optional<StoreCondition> condition;
        MonoTime since;
    };

    static std::optional<StoreCondition> conditionOf(const Peer& peer, const Member* record);

    std::map<NodeId, Peer> m_peers;
};

} // namespace ringmaster
