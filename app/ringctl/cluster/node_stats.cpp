// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/cluster/node_stats.h"

#include "nodecore/protocol/route.h"

namespace ringmaster::ctl {

StatsByNode statsOf(Members members)
{
    members.removeIf([](const MemberSnapshot& member) { return !member.reachable || hasLeftRing(member); });
    const auto askStats = [](NodeClient& client, QObject* context, ClientCallback<QJsonObject> done) {
        client.json(route::stats, context, std::move(done));
    };
    StatsByNode byNode;
    for (const auto& [name, stats] : askMembers<QJsonObject>(members, askStats)) {
        if (stats)
            byNode.insert(name, *stats);
    }
    return byNode;
}

} // namespace ringmaster::ctl
