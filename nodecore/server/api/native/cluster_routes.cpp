// SPDX-License-Identifier: GPL-3.0-or-later
// Routes that show the cluster as this node sees it.
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/field.h"
#include "nodecore/server/api/native/routes.h"
#include "nodecore/server/api/node_json.h"

namespace ringmaster {

namespace {

void showRing(const ClusterSight& cluster, const HttpReply& reply)
{
    const HashRing& ring = cluster.ring();
    JsonWriter json(64 * static_cast<qsizetype>(ring.tokens().size() + 4));
    json.beginObject();
    json.textField(field::partitioner, nameOf(cluster.config().partitioner));
    json.integerField(field::slots, slotCount);
    json.integerField(field::replicas, cluster.ring().replicas());
    json.textField(field::digest, ring.digest());
    json.objectsField(field::tokens, ring.tokens(), [&](const Token& token) {
        json.integerField(field::slot, token.slot.value);
        json.textField(field::node, cluster.nameOf(token.node));
    });
    json.endObject();
    reply.send({.body = json.take()});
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
