// SPDX-License-Identifier: GPL-3.0-or-later
// The functions of client_json.h for the cluster: members, ring, health.
#include "nodecore/client/answer_reader.h"
#include "nodecore/client/client_json.h"
#include "nodecore/protocol/words/field.h"
#include "nodecore/protocol/words/store_words.h"

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype maxMembers = 4096;
constexpr qsizetype maxTroubleLength = 4096;
constexpr qsizetype maxReasonLength = 8192;

quint64 hexId(AnswerReader& from, QLatin1StringView name)
{
    const QString text = from.text(name, 32, {});
    if (text.isEmpty())
        return 0;
    bool valid = false;
    const quint64 id = text.toULongLong(&valid, 16);
    if (!valid)
        from.fail(name);
    return id;
}

MemberSnapshot memberFrom(AnswerReader& from)
{
    MemberSnapshot member;
    member.name = from.requiredText(field::name, maxNameLength);
    member.id = NodeId{hexId(from, field::id)};
    member.actor = ActorId{hexId(from, field::actor)};
    member.state = from.word<MemberState>(field::state);
    member.httpAddress = from.text(field::http, 512, {});
    member.peerAddress = from.text(field::peer, 512, {});
    member.zone = from.text(field::zone, maxNameLength, {});
    member.capacity = from.number(field::capacity, 1);
    member.reachable = from.boolean(field::reachable, false);
    member.isAwaited = from.boolean(field::awaited, false);
    member.takesWrites = from.boolean(field::takesWrites, true);
    member.takesHints = from.boolean(field::takesHints, true);
    member.isBeingFilled = from.boolean(field::beingFilled, false);
    member.isEmptied =
        from.text(store_word::condition, 32, {}) == store_word::wordOf(StoreCondition::Emptied);
    member.mayGiveBack = from.boolean(field::mayGiveBack, false);
    member.unreachableMs = from.integer(field::unreachableMs, 0);
    member.tokens = from.smallInteger(field::tokens, 0);
    member.primarySlots = from.smallInteger(field::primarySlots, 0);
    member.replicaSlots = from.smallInteger(field::replicaSlots, 0);
    member.keys = from.integer(field::keys, 0);
    // A former member reports its load no more, so the figure is from the moment at which it left.
    member.requestsPerSecond = hasLeftRing(member) ? 0 : from.number(field::requestsPerSecond, 0);
    member.version = from.text(field::version, 64, {});
    return member;
}

} // namespace

Parsed<ClusterSnapshot> membersFrom(const QJsonObject& object)
{
    AnswerReader reader(object, {});
    ClusterSnapshot snapshot;
    snapshot.cluster = reader.requiredText(field::cluster, maxNameLength);
    snapshot.answeredBy = reader.requiredText(field::self, maxNameLength);
    snapshot.replicas = reader.smallInteger(field::replicas, 0);
    snapshot.readQuorum = reader.smallInteger(field::readQuorum, 0);
    snapshot.writeQuorum = reader.smallInteger(field::writeQuorum, 0);
    snapshot.partitioner = reader.text(field::partitioner, 64, {});
    snapshot.ringDigest = reader.text(field::ringDigest, 64, {});
    snapshot.refusedByMembers = reader.text(field::refusedByMembers, maxReasonLength, {});
    if (!reader.has(field::members))
        reader.fail(field::members);
    reader.each(field::members, maxMembers,
                [&](AnswerReader& one) { snapshot.members.append(memberFrom(one)); });
    std::sort(snapshot.members.begin(), snapshot.members.end(),
              [](const MemberSnapshot& a, const MemberSnapshot& b) { return a.name < b.name; });
    if (reader.failed())
        return tl::make_unexpected(reader.problem());
    return snapshot;
}

Parsed<ClientRing> ringFrom(const QJsonObject& object)
{
    AnswerReader reader(object, {});
    ClientRing ring;
    ring.digest = reader.requiredText(field::digest, 64);
    reader.require(field::tokens);
    reader.each(field::tokens, slotCount, [&](AnswerReader& one) {
        const int slot = one.smallInteger(field::slot, -1);
        if (slot < 0 || slot >= slotCount)
            one.fail(field::slot);
        ring.tokens.append({Slot{static_cast<quint16>(slot)}, one.requiredText(field::node, maxNameLength)});
    });
    std::sort(ring.tokens.begin(), ring.tokens.end(),
              [](const auto& a, const auto& b) { return a.first < b.first; });
    if (reader.failed())
        return tl::make_unexpected(reader.problem());
    return ring;
}

ClientHealth healthFrom(int status, const QByteArray& body)
{
    const auto object = objectFrom(body);
    if (!object)
        return {};
    AnswerReader reader(*object, {});
    const bool isServing = status == 200 && reader.word<HealthStatus>(field::status).value();
    return {isServing, reader.text(field::node, maxNameLength, {}), reader.word<MemberState>(field::state),
            reader.text(isServing ? field::storage : field::message, maxTroubleLength, {})};
}

} // namespace ringmaster
