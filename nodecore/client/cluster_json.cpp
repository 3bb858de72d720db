// SPDX-License-Identifier: GPL-3.0-or-later
// The functions of client_json.h for the cluster and a node's work: members, ring, health, statistics,
// traces, hints, conflicts, changes.
#include "nodecore/client/client_json.h"
#include "nodecore/protocol/answers/fields.h"
#include "nodecore/protocol/strict_prefixes_json.h"
#include "nodecore/protocol/words/field.h"
#include "nodecore/protocol/words/redis_words.h"
#include "nodecore/protocol/words/store_words.h"

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype maxTroubleLength = 4096;
constexpr qsizetype maxReasonLength = 8192;

void completeMember(MemberSnapshot& member)
{
    member.formerActors.insert(0, std::clamp<qint64>(member.forgottenActors, 0, ClientMember::mostActors),
                               ActorId{});
    member.isEmptied = member.condition == store_word::wordOf(StoreCondition::Emptied);
    // A former member reports its load no more, so the figure is from the moment at which it left.
    if (hasLeftRing(member))
        member.requestsPerSecond = 0;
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
    FieldReader fields(reader);
    fields(field::members, snapshot.members, {.isRequired = true});
    std::ranges::for_each(snapshot.members, completeMember);
    std::ranges::sort(snapshot.members, {}, &MemberSnapshot::name);
    return finished(reader, std::move(snapshot));
}

Parsed<ClientRing> ringFrom(const QJsonObject& object)
{
    Parsed<ClientRing> ring = answerFrom<ClientRing>(object);
    if (ring)
        std::ranges::sort(ring->tokens, {}, &ClientRing::Token::slot);
    return ring;
}

Parsed<ClusterVersions> versionsFrom(const QJsonObject& object)
{
    return answerFrom<ClusterVersions>(object);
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

Parsed<ClientStats> statsFrom(const QJsonObject& object)
{
    return answerFrom<ClientStats>(object);
}

Parsed<ClientTrace> traceFrom(const QJsonObject& object)
{
    JsonReader reader(object, JsonSource::Answer, field::trace);
    return readAnswer<ClientTrace>(reader);
}

Parsed<QList<ClientTrace>> tracesFrom(const QJsonObject& object)
{
    constexpr qsizetype maxTraces = 10000;
    return requiredField<QList<ClientTrace>>(object, field::traces, maxTraces);
}

Parsed<ClientHints> hintsFrom(const QJsonObject& object)
{
    JsonReader reader(object, JsonSource::Answer);
    reader.require(field::count);
    reader.require(field::owed);
    return readAnswer<ClientHints>(reader);
}

Parsed<ClientConflictsPage> conflictsPageFrom(const QJsonObject& object)
{
    return answerFrom<ClientConflictsPage>(object);
}

Parsed<int> repairBegunFrom(const QJsonObject& object)
{
    return requiredField<int>(object, field::peers);
}

Parsed<ClientProgress> progressFrom(const QJsonObject& object)
{
    return answerFrom<ClientProgress>(object);
}

Parsed<ClientProgress> transfersFrom(const QJsonObject& object)
{
    JsonReader reader(object, JsonSource::Answer);
    FieldReader fields(reader);
    ClientProgress progress;
    fields(field::node, progress.node, {.isRequired = true});
    fields(field::transfers, progress.transfers);
    return finished(reader, std::move(progress));
}

} // namespace ringmaster
