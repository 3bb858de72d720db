// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/node_json.h"

#include "nodecore/engine/version/context_token.h"
#include "nodecore/engine/version/metadata.h"
#include "nodecore/protocol/answers/fields.h"
#include "nodecore/protocol/answers/members.h"
#include "nodecore/protocol/words/feed_words.h"
#include "nodecore/protocol/words/range_words.h"
#include "nodecore/protocol/words/redis_words.h"
#include "nodecore/protocol/words/request_words.h"
#include "nodecore/protocol/words/store_words.h"
#include "nodecore/protocol/words/strict_words.h"
#include "nodecore/server/api/clock_json.h"
#include "nodecore/server/modify/shown_value.h"

namespace ringmaster {

namespace {

QString reasonOf(const QuorumReport::Missing& missing)
{
    return missing.reason == MissingReason::Refused ? missing.detail : textOf(missing.reason);
}

ClientMember listedMember(const MemberView& view)
{
    const Member& member = view.member;
    return {.name = member.name,
            .id = member.id,
            .actor = member.actor,
            .state = member.state,
            .httpAddress = member.httpAddress,
            .peerAddress = member.peerAddress,
            .zone = member.zone,
            .capacity = member.capacity,
            .reachable = view.reachable,
            .isAwaited = view.isAwaited,
            .takesWrites = view.takesWrites,
            .takesHints = view.takesHints,
            .isBeingFilled = member.isUnfilled,
            .mayGiveBack = member.state == MemberState::Removed && member.mayGiveBack,
            .unreachableMs =
                std::chrono::duration_cast<std::chrono::milliseconds>(view.unreachableFor).count(),
            .tokens = static_cast<int>(member.tokens.size()),
            .primarySlots = view.primarySlots,
            .replicaSlots = view.replicaSlots,
            .keys = static_cast<qint64>(view.keys),
            .requestsPerSecond = view.requestsPerSecond,
            .version = member.software,
            .formerActors = QList<ActorId>(view.formerActors.begin(), view.formerActors.end()),
            .forgottenActors = static_cast<qint64>(view.forgottenActors),
            .isVoter = view.isVoter,
            .condition = view.condition ? QString(store_word::wordOf(*view.condition)) : QString(),
            .observed = nameOf(view.observed),
            .targetTokens =
                member.target ? std::optional(static_cast<int>(member.target->size())) : std::nullopt};
}

} // namespace

void writeKey(JsonWriter& json, const Key& key)
{
    json.bytesField(field::key, key.bytes());
}

void writeQuorum(JsonWriter& json, const QuorumReport& quorum, const NodeNames& names)
{
    json.name(field::quorum);
    json.beginObject();
    json.integerField(field::n, quorum.n);
    json.integerField(field::needed, quorum.needed);
    json.textField(field::coordinator, names.nameOf(quorum.coordinator));
    if (quorum.trace != TraceId{}) {
        json.name(field::trace);
        json.hex(quorum.trace.value);
    }
    json.name(field::answered);
    json.beginArray();
    for (const QuorumReport::Answer& answer : quorum.answered) {
        json.beginObject();
        json.textField(field::node, names.nameOf(answer.node));
        json.textField(field::role, wordOf(answer.role));
        json.name(field::ms);
        json.milliseconds(answer.after);
        json.endObject();
    }
    json.endArray();
    json.name(field::missing);
    json.beginArray();
    for (const QuorumReport::Missing& missing : quorum.missing) {
        json.beginObject();
        json.textField(field::node, names.nameOf(missing.node));
        json.textField(field::role, wordOf(missing.role));
        json.textField(field::reason, reasonOf(missing));
        json.endObject();
    }
    json.endArray();
    json.endObject();
}

void writeContentType(JsonWriter& json, const Sibling& version)
{
    if (const QByteArray type = contentTypeIn(version.metadata); !version.tombstone && !type.isEmpty())
        json.textField(field::contentType, QByteArrayView(type));
}

void writeSiblings(JsonWriter& json, const ShownSet& shown)
{
    const std::optional<Dot> last = lastOverwriteIn(shown.set);
    json.name(field::siblings);
    json.beginArray();
    for (const Sibling& sibling : shown.view.siblings) {
        json.beginObject();
        if (sibling.tombstone)
            json.booleanField(field::deleted, true);
        else
            json.bytesField(field::value, sibling.value);
        writeContentType(json, sibling);
        if (sibling.tombstone && hasExpiredMark(sibling.metadata)) // only the change feed shows these
            json.booleanField(field::expired, true);
        if (last && sibling.dot != last)
            json.booleanField(field::overwritten, true);
        json.name(field::dot);
        json.hexAndCount(sibling.dot.actor.value, sibling.dot.counter);
        writeSiblingClock(json, sibling, shown.set);
        json.integerField(field::writtenMs, sibling.written.msSinceEpoch);
        if (const std::optional<WallTime> expiry = expiryOf(sibling)) {
            json.integerField(field::expiresMs, expiry->msSinceEpoch);
            json.integerField(field::ttlS,
                              std::chrono::ceil<std::chrono::seconds>(timeLeft(sibling, shown.set)).count());
        }
        // A single sibling has the same context as the whole answer.
        if (shown.view.siblings.size() > 1)
            json.textField(field::context,
                           shown.tokens.tokenOf(contextOf(sibling, shown.set), shown.set, shown.key));
        json.endObject();
    }
    json.endArray();
    if (shown.view.left > 0)
        json.countField(field::siblingsLeft, shown.view.left);
}

void writeContext(JsonWriter& json, const ShownSet& shown)
{
    json.textField(field::context, shown.tokens.tokenOf(shown.view.context, shown.set, shown.key));
}

void writeReplication(JsonWriter& json, const Replication& replication)
{
    json.integerField(field::replicas, replication.replicas);
    json.integerField(field::readQuorum, replication.readQuorum);
    json.integerField(field::writeQuorum, replication.writeQuorum);
}

namespace {

void writePrefixList(JsonWriter& json, QLatin1StringView name, const QByteArrayList& prefixes)
{
    json.objectsField(name, prefixes,
                      [&](const QByteArray& prefix) { json.bytesField(strict_word::prefix, prefix); });
}

} // namespace

void writeStrictPrefixes(JsonWriter& json, const StrictPrefixes& prefixes)
{
    writePrefixList(json, strict_word::prefixes, prefixes.all());
}

void writeMembersInto(JsonWriter& json, const ClusterSight& cluster)
{
    const MembersView view = cluster.members();
    const NodeConfig& config = cluster.config();
    json.textField(field::cluster, config.cluster);
    json.textField(field::self, cluster.nameOf(view.self));
    json.textField(store_word::clusterId, view.clusterId);
    json.textField("observer", cluster.nameOf(view.self));
    writeReplication(json, cluster.settings().now);
    if (!cluster.settings().strict.isEmpty()) {
        writeStrictPrefixes(json, cluster.settings().strict);
        json.booleanField(strict_word::movingVotes, view.isMovingVotes);
    }
    if (const QByteArrayList indexed = cluster.indexedPrefixes(); !indexed.isEmpty())
        writePrefixList(json, range_word::indexedPrefixes, indexed);
    json.booleanField(redis_word::databases, cluster.settings().redisDatabases.isOn());
    json.textField(field::partitioner, nameOf(config.partitioner));
    json.textField(field::ringDigest, view.ringDigest);
    if (const std::optional<QString> why = cluster.refusedByMembers())
        json.textField(field::refusedByMembers, *why);
    json.textField(field::availability, cluster.availability().sentence);
    json.arrayField(field::members, view.members,
                    [&](const MemberView& member) { FieldWriter(json).write(listedMember(member)); });
}

} // namespace ringmaster
