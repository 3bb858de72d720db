// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/node_json.h"

#include "nodecore/engine/version/context_token.h"
#include "nodecore/engine/version/metadata.h"
#include "nodecore/protocol/words/actor_words.h"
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

void writeFormerActors(JsonWriter& json, const MemberView& view)
{
    if (view.formerActors.empty())
        return;
    json.name(actor_word::formerActors);
    json.beginArray();
    for (const ActorId actor : view.formerActors)
        json.hex(actor.value);
    json.endArray();
    if (view.forgottenActors > 0)
        json.countField(actor_word::forgottenActors, view.forgottenActors);
}

void writeMember(JsonWriter& json, const MemberView& view)
{
    const Member& member = view.member;
    json.beginObject();
    json.textField(field::name, member.name);
    json.name(field::id);
    json.hex(member.id.value);
    json.name(field::actor);
    json.hex(member.actor.value);
    writeFormerActors(json, view);
    json.textField(field::state, nameOf(member.state));
    json.textField(field::http, member.httpAddress);
    json.textField(field::peer, member.peerAddress);
    json.textField(field::zone, member.zone);
    json.name(field::capacity);
    json.real(member.capacity);
    json.textField("observed", nameOf(view.observed));
    json.booleanField(field::reachable, view.reachable);
    if (view.isAwaited)
        json.booleanField(field::awaited, true);
    json.booleanField(field::takesWrites, view.takesWrites);
    if (!view.takesHints)
        json.booleanField(field::takesHints, false);
    if (member.isUnfilled)
        json.booleanField(field::beingFilled, true);
    if (!view.isVoter)
        json.booleanField(strict_word::votes, false);
    if (view.condition)
        json.textField(store_word::condition, store_word::wordOf(*view.condition));
    if (member.state == MemberState::Removed && member.mayGiveBack)
        json.booleanField(field::mayGiveBack, true);
    json.integerField(field::unreachableMs,
                      std::chrono::duration_cast<std::chrono::milliseconds>(view.unreachableFor).count());
    json.countField(field::tokens, member.tokens.size());
    if (member.target)
        json.countField(field::targetTokens, member.target->size());
    json.integerField(field::primarySlots, view.primarySlots);
    json.integerField(field::replicaSlots, view.replicaSlots);
    json.countField(field::keys, view.keys);
    json.name(field::requestsPerSecond);
    json.real(view.requestsPerSecond);
    json.textField(field::version, member.software);
    json.endObject();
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
    json.name(field::members);
    json.beginArray();
    for (const MemberView& member : view.members)
        writeMember(json, member);
    json.endArray();
}

} // namespace ringmaster
