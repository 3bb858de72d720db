// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/dialects/rails/listing.h"

#include "nodecore/server/api/dialects/own_objects.h"
#include "nodecore/server/api/dialects/rails/answers.h"
#include "nodecore/server/http/fields.h"

#include <QJsonDocument>

#include <algorithm>

namespace ringmaster::rails {

namespace {

bool isBefore(QByteArrayView a, QByteArrayView b)
{
    const std::optional<qint64> numberA = saturatedNumber(a);
    const std::optional<qint64> numberB = saturatedNumber(b);
    return numberA && numberB ? *numberA < *numberB : a < b;
}

} // namespace

bool KeyRange::contains(const Key& key) const
{
    return !(from && isBefore(key.bytes(), *from)) && !(to && isBefore(*to, key.bytes()));
}

std::vector<ActorId> replicaActors(const ClusterSight& cluster, const MembersView& members, const Key& key)
{
    const std::vector<NodeId>& replicas =
        cluster.ring().preferenceList(slotOf(cluster.config().partitioner, key));
    std::vector<ActorId> actors;
    for (const MemberView& view : members.members) {
        if (std::find(replicas.begin(), replicas.end(), view.member.id) != replicas.end())
            actors.push_back(view.member.actor);
    }
    return actors;
}

void list(const DialectPorts& ports, KeyRange range, const HttpReply& reply)
{
    const auto entryOf = [ports, range = std::move(range),
                          members = ports.node.members()](const OwnObject& object) {
        if (!range.contains(object.key))
            return QByteArray();
        const Result<QJsonObject> siblings =
            object.siblings ? siblingsOf(*object.siblings, replicaActors(ports.node, members, object.key))
                            : std::unexpected(object.siblings.error());
        const QJsonObject entry{{listedName(object.key),
                                 siblings ? QJsonValue(*siblings) : QJsonValue(siblings.error().message)}};
        return QJsonDocument(entry).toJson(QJsonDocument::Compact).sliced(1).chopped(1); // without the braces
    };
    listOwnObjects(ports, reply, entryOf, [reply](const OwnListing& listing) {
        if (listing.isWhole)
            return reply.send({.body = R"({"response":{)" + listing.entries + "}}"});
        reply.fail(
            Error{ErrorCode::TooLarge,
                  QStringLiteral("This node holds more than one answer can show. Ask for a part of it: "
                                 "/node/get_data_for_range?from=A&to=B")});
    });
}

} // namespace ringmaster::rails
