// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/client_json.h"

#include "nodecore/engine/version/expiry.h"
#include "nodecore/engine/version/metadata.h"
#include "nodecore/protocol/json_reader.h"
#include "nodecore/protocol/words/crdt_words.h"
#include "nodecore/protocol/words/feed_words.h"
#include "nodecore/protocol/words/field.h"

#include <QJsonDocument>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype maxSiblings = 100000;
constexpr qsizetype maxActors = 100000;
constexpr qsizetype maxReplicas = 1024;
constexpr qsizetype maxKeysInPage = 10000;

// placed: the sibling is part of a placement, which contains no values.
ClientSibling siblingFrom(JsonReader& from, bool placed)
{
    ClientSibling sibling;
    sibling.deleted = from.flagOr(field::deleted, false);
    sibling.overwritten = from.flagOr(field::overwritten, false);
    sibling.dot = from.requiredText(field::dot, 64);
    sibling.writtenMs = from.integerOr(field::writtenMs, 0);
    sibling.ttl = std::chrono::seconds(std::clamp<qint64>(from.integerOr(field::ttlS, 0), 0, maxTtl.count()));
    sibling.expiresMs = from.integerOr(field::expiresMs, 0);
    sibling.context = from.textOr(field::context, 64 * 1024, {}).toLatin1();
    if (auto value = bytesField(from.object(), field::value))
        sibling.value = std::move(*value);
    else if (from.has(field::value) || from.has(field::valueBase64))
        from.reject(field::value);
    else if (!sibling.deleted && !placed)
        from.reject(field::value);
    sibling.contentType = contentTypeFrom(from);
    sibling.bytes = placed ? from.integerOr(field::bytes, 0) : sibling.value.size();

    const QJsonObject clock = from.child(field::clock);
    if (clock.size() > maxActors)
        from.reject(field::clock);
    for (auto it = clock.begin(); it != clock.end() && !from.failed(); ++it)
        sibling.clock.append({it.key(), static_cast<quint64>(qMax<qint64>(0, it.value().toInteger()))});
    return sibling;
}

QList<ClientSibling> siblingsFrom(JsonReader& from, bool placed = false)
{
    QList<ClientSibling> siblings;
    from.each(field::siblings, maxSiblings,
              [&](JsonReader& one) { siblings.append(siblingFrom(one, placed)); });
    return siblings;
}

ClientQuorum readQuorum(JsonReader& from)
{
    ClientQuorum quorum;
    from.require(field::n);
    from.require(field::needed);
    quorum.n = from.smallIntegerOr(field::n, 0);
    quorum.needed = from.smallIntegerOr(field::needed, 0);
    quorum.coordinator = from.requiredText(field::coordinator, 256);
    quorum.trace = from.textOr(field::trace, 16, {});
    from.each(field::answered, maxReplicas, [&](JsonReader& one) {
        quorum.answered.append({one.requiredText(field::node, 256),
                                one.word<ReplicaRole>(field::role, ReplicaRole::Primary),
                                one.numberOr(field::ms, 0)});
    });
    from.each(field::missing, maxReplicas, [&](JsonReader& one) {
        quorum.missing.append({one.requiredText(field::node, 256),
                               one.word<ReplicaRole>(field::role, ReplicaRole::Primary),
                               one.textOr(field::reason, 1024, {})});
    });
    return quorum;
}

std::optional<Position> positionFrom(const QString& text)
{
    bool valid = false;
    const quint64 value = text.startsWith(u"0x"_s) ? text.mid(2).toULongLong(&valid, 16) : 0;
    return valid ? std::optional(Position{value}) : std::nullopt;
}

} // namespace

Parsed<QJsonObject> objectFrom(const QByteArray& body)
{
    QJsonParseError error;
    const QJsonDocument document = documentFrom(body, &error);
    if (error.error != QJsonParseError::NoError)
        return std::unexpected(u"the answer is not JSON: %1"_s.arg(error.errorString()));
    if (!document.isObject())
        return std::unexpected(u"the answer is not a JSON object"_s);
    return document.object();
}

QByteArray contentTypeFrom(JsonReader& version)
{
    QByteArray type = version.textOr(field::contentType, maxContentTypeBytes, {}).toUtf8();
    if (!isContentType(type))
        version.reject(field::contentType);
    return type;
}

Parsed<ClientQuorum> quorumFrom(const QJsonObject& object)
{
    JsonReader reader(object, JsonSource::Answer, field::quorum);
    return finished(reader, readQuorum(reader));
}

namespace {

// Reads the fields that all answers about a value have in common.
ClientValue commonValueFrom(JsonReader& reader)
{
    ClientValue value;
    reader.require(field::context);
    value.siblings = siblingsFrom(reader);
    value.siblingCount = reader.smallIntegerOr(field::siblingCount, static_cast<int>(value.siblings.size()));
    value.context = reader.textOr(field::context, 64 * 1024, {}).toLatin1();
    value.version = reader.integer(field::version, 0, maxStrictVersion);
    value.sum = reader.integer(crdt_word::sum, std::numeric_limits<qint64>::min(),
                               std::numeric_limits<qint64>::max());
    value.siblingsLeft = reader.smallIntegerOr(field::siblingsLeft, 0);
    return value;
}

Parsed<ClientValue> valueFrom(const QJsonObject& object)
{
    JsonReader reader(object, JsonSource::Answer);
    ClientValue value = commonValueFrom(reader);
    reader.require(field::quorum);
    if (auto quorum = quorumFrom(reader.child(field::quorum)))
        value.quorum = std::move(*quorum);
    else
        return std::unexpected(quorum.error());
    if (reader.has(field::trace)) {
        auto trace = traceFrom(reader.child(field::trace));
        if (!trace)
            return std::unexpected(trace.error());
        value.trace = std::move(*trace);
    }
    return finished(reader, std::move(value));
}

} // namespace

bool isAbout(const QJsonObject& object, const QByteArray& key)
{
    return bytesField(object, field::key) == key;
}

Parsed<ClientValue> readFrom(const QJsonObject& object)
{
    JsonReader reader(object, JsonSource::Answer);
    reader.require(field::siblings);
    if (reader.failed())
        return std::unexpected(*reader.problem());
    return valueFrom(object);
}

Parsed<ClientValue> writtenFrom(const QJsonObject& object)
{
    JsonReader reader(object, JsonSource::Answer);
    reader.require(field::siblingCount);
    if (reader.failed())
        return std::unexpected(*reader.problem());
    return valueFrom(object);
}

Parsed<ClientValue> batchedValueFrom(const QJsonObject& object)
{
    JsonReader reader(object, JsonSource::Answer);
    ClientValue value = commonValueFrom(reader);
    return finished(reader, std::move(value));
}

Parsed<ClientPlacement> placementFrom(const QJsonObject& object)
{
    JsonReader reader(object, JsonSource::Answer);
    ClientPlacement placement;
    if (const auto position = positionFrom(reader.requiredText(field::position, 32)))
        placement.position = *position;
    else
        reader.reject(field::position);
    placement.slot = slotOf(placement.position);
    reader.require(field::preferenceList);
    reader.each(field::preferenceList, maxReplicas, [&](JsonReader& one) {
        ClientPlacement::Replica replica;
        replica.node = one.requiredText(field::node, 256);
        replica.role = one.word<ReplicaRole>(field::role, ReplicaRole::Primary);
        replica.reachable = one.flagOr(field::reachable, false);
        replica.error = one.textOr(field::error, 4096, {});
        if (one.has(field::siblings))
            replica.siblings = siblingsFrom(one, true);
        placement.replicas.append(std::move(replica));
    });
    return finished(reader, std::move(placement));
}

Parsed<ClientKeysPage> keysPageFrom(const QJsonObject& object)
{
    JsonReader reader(object, JsonSource::Answer);
    ClientKeysPage page;
    reader.require(field::keys);
    reader.require(field::nextCursor);
    reader.each(field::keys, maxKeysInPage, [&](JsonReader& one) {
        if (auto key = bytesField(one.object(), field::key))
            page.keys.append(std::move(*key));
        else
            one.reject(field::key);
    });
    page.nextCursor = reader.textOr(field::nextCursor, 64 * 1024, {});
    page.nextSlot = reader.smallIntegerOr(field::nextSlot, page.nextCursor.isEmpty() ? slotCount : 0);
    return finished(reader, std::move(page));
}

ClientError badAnswer(const QString& node, const QString& problem)
{
    ClientError error;
    error.word = ErrorWord::BadAnswer;
    error.message = u"%1 does not answer like a Ringmaster node (%2). Check the address."_s.arg(
        node.isEmpty() ? u"The server"_s : node, problem);
    return error;
}

ClientError errorFrom(int status, const QByteArray& body)
{
    return errorFrom(status, objectFrom(body).value_or(QJsonObject()));
}

ClientError errorFrom(int status, const QJsonObject& object)
{
    ClientError error;
    error.status = status;
    error.word = ApiWord<ErrorWord>(u"http_%1"_s.arg(status));
    error.message = u"The node answered with HTTP status %1 and no explanation."_s.arg(status);
    error.body = object;
    JsonReader reader(object, JsonSource::Answer);
    error.word = reader.word(field::error, error.word);
    error.message = reader.textOr(field::message, 8192, error.message);
    error.mayExist = reader.flagOr(field::mayExist, false);
    error.context = reader.textOr(field::context, 64 * 1024, {}).toLatin1();
    if (reader.has(field::quorum)) {
        if (auto quorum = quorumFrom(reader.child(field::quorum)))
            error.quorum = std::move(*quorum);
    }
    return error;
}

QByteArray pathSegment(const QByteArray& bytes)
{
    if (bytes == "." || bytes == "..")
        return bytes.size() == 1 ? "%2E" : "%2E%2E";
    return bytes.toPercentEncoding();
}

} // namespace ringmaster
