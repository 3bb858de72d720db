// SPDX-License-Identifier: GPL-3.0-or-later
// The functions of client_json.h for the cluster: members, ring, health.
#include "nodecore/client/client_json.h"
#include "nodecore/protocol/json_reader.h"
#include "nodecore/protocol/strict_prefixes_json.h"
#include "nodecore/protocol/words/actor_words.h"
#include "nodecore/protocol/words/field.h"
#include "nodecore/protocol/words/redis_words.h"
#include "nodecore/protocol/words/store_words.h"
#include "nodecore/protocol/words/strict_words.h"

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype maxMembers = 4096;
constexpr qsizetype maxTroubleLength = 4096;
constexpr qsizetype maxReasonLength = 8192;

quint64 hexId(JsonReader& from, QLatin1StringView name)
{
    const QString text = from.textOr(name, 32, {});
    if (text.isEmpty())
        return 0;
    bool valid = false;
    const quint64 id = text.toULongLong(&valid, 16);
    if (!valid)
        from.reject(name);
    return id;
}

// A forgotten actor keeps its place as ActorId{}, because the place in the list is part of an actor's name.
QList<ActorId> formerActorsFrom(JsonReader& from)
{
    constexpr qint64 mostActors = 10'000;
    QList<ActorId> actors(std::clamp<qint64>(from.integerOr(actor_word::forgottenActors, 0), 0, mostActors));
    const QJsonArray listed = from.array(actor_word::formerActors, mostActors).value_or(QJsonArray());
    for (const auto& actor : listed) {
        bool valid = false;
        actors.append(ActorId{actor.toString().toULongLong(&valid, 16)});
        if (!valid)
            from.reject(actor_word::formerActors);
    }
    return actors;
}

MemberSnapshot memberFrom(JsonReader& from)
{
    MemberSnapshot member;
    member.name = from.requiredText(field::name, maxNameLength);
    member.id = NodeId{hexId(from, field::id)};
    member.actor = ActorId{hexId(from, field::actor)};
    member.formerActors = formerActorsFrom(from);
    member.state = from.word<MemberState>(field::state);
    member.httpAddress = from.textOr(field::http, 512, {});
    member.peerAddress = from.textOr(field::peer, 512, {});
    member.zone = from.textOr(field::zone, maxNameLength, {});
    member.capacity = from.numberOr(field::capacity, 1);
    member.reachable = from.flagOr(field::reachable, false);
    member.isAwaited = from.flagOr(field::awaited, false);
    member.takesWrites = from.flagOr(field::takesWrites, true);
    member.takesHints = from.flagOr(field::takesHints, true);
    member.isBeingFilled = from.flagOr(field::beingFilled, false);
    member.isEmptied =
        from.textOr(store_word::condition, 32, {}) == store_word::wordOf(StoreCondition::Emptied);
    member.isVoter = from.flagOr(strict_word::votes, true);
    member.mayGiveBack = from.flagOr(field::mayGiveBack, false);
    member.unreachableMs = from.integerOr(field::unreachableMs, 0);
    member.tokens = from.smallIntegerOr(field::tokens, 0);
    member.primarySlots = from.smallIntegerOr(field::primarySlots, 0);
    member.replicaSlots = from.smallIntegerOr(field::replicaSlots, 0);
    member.keys = from.integerOr(field::keys, 0);
    // A former member reports its load no more, so the figure is from the moment at which it left.
    member.requestsPerSecond = hasLeftRing(member) ? 0 : from.numberOr(field::requestsPerSecond, 0);
    member.version = from.textOr(field::version, 64, {});
    return member;
}

} // namespace

Parsed<ClusterSnapshot> membersFrom(const QJsonObject& object)
{
    JsonReader reader(object, JsonSource::Answer);
    ClusterSnapshot snapshot;
    snapshot.cluster = reader.requiredText(field::cluster, maxNameLength);
    snapshot.answeredBy = reader.requiredText(field::self, maxNameLength);
    snapshot.replicas = reader.smallIntegerOr(field::replicas, 0);
    snapshot.readQuorum = reader.smallIntegerOr(field::readQuorum, 0);
    snapshot.writeQuorum = reader.smallIntegerOr(field::writeQuorum, 0);
    snapshot.partitioner = reader.textOr(field::partitioner, 64, {});
    snapshot.ringDigest = reader.textOr(field::ringDigest, 64, {});
    snapshot.refusedByMembers = reader.textOr(field::refusedByMembers, maxReasonLength, {});
    snapshot.strict = strictPrefixesIn(reader);
    snapshot.indexed = indexedPrefixesIn(reader);
    snapshot.hasRedisDatabases = reader.flagOr(redis_word::databases, false);
    if (!reader.has(field::members))
        reader.reject(field::members);
    reader.each(field::members, maxMembers,
                [&](JsonReader& one) { snapshot.members.append(memberFrom(one)); });
    std::sort(snapshot.members.begin(), snapshot.members.end(),
              [](const MemberSnapshot& a, const MemberSnapshot& b) { return a.name < b.name; });
    if (reader.failed())
        return std::unexpected(*reader.problem());
    return snapshot;
}

Parsed<ClientRing> ringFrom(const QJsonObject& object)
{
    JsonReader reader(object, JsonSource::Answer);
    ClientRing ring;
    ring.digest = reader.requiredText(field::digest, 64);
    reader.require(field::tokens);
    reader.each(field::tokens, slotCount, [&](JsonReader& one) {
        const int slot = one.smallIntegerOr(field::slot, -1);
        if (slot < 0 || slot >= slotCount)
            one.reject(field::slot);
        ring.tokens.append({Slot{static_cast<quint16>(slot)}, one.requiredText(field::node, maxNameLength)});
    });
    std::sort(ring.tokens.begin(), ring.tokens.end(),
              [](const auto& a, const auto& b) { return a.first < b.first; });
    if (reader.failed())
        return std::unexpected(*reader.problem());
    return ring;
}

ClientHealth healthFrom(int status, const QByteArray& body)
{
    const auto object = objectFrom(body);
    if (!object)
        return {};
    JsonReader reader(*object, JsonSource::Answer);
    const bool isServing = status == 200 && reader.word<HealthStatus>(field::status).value();
    return {isServing, reader.textOr(field::node, maxNameLength, {}), reader.word<MemberState>(field::state),
            reader.textOr(isServing ? field::storage : field::message, maxTroubleLength, {})};
}

} // namespace ringmaster
