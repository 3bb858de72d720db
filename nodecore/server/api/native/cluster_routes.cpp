// SPDX-License-Identifier: GPL-3.0-or-later
// Routes that show the cluster as this node sees it.
#include "nodecore/protocol/answers/members.h"
#include "nodecore/protocol/route.h"
#include "nodecore/server/api/native/routes.h"
#include "nodecore/server/api/node_json.h"

namespace ringmaster {

namespace {

void showRing(const ClusterSight& cluster, const HttpReply& reply)
{
    const HashRing& ring = cluster.ring();
    ClientRing answer{.partitioner = nameOf(cluster.config().partitioner),
                      .replicas = ring.replicas(),
                      .digest = ring.digest(),
                      .tokens = {}};
    for (const Token& token : ring.tokens())
        answer.tokens.append({token.slot, cluster.nameOf(token.node)});
    replyWithAnswer(reply, answer);
}

void showMembers(const ClusterSight& cluster, const HttpReply& reply)
{
    replyWithObject(reply, [&](JsonWriter& json) { writeMembersInto(json, cluster); });
}

} // namespace

Routes clusterRoutes(const ClusterSight& cluster)
{
    const auto with = [&cluster](void (*show)(const ClusterSight&, const HttpReply&)) {
        return [&cluster, show](const ApiRequest&, const HttpReply& reply) { show(cluster, reply); };
    };
    return {
        {HttpMethod::Get, route::ring.data(), Permission::Read, with(showRing)},
        {HttpMethod::Get, route::members.data(), Permission::Read, with(showMembers)},
    };
}

} // namespace ringmaster
