// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/change_body.h"

#include "nodecore/protocol/json_reader.h"
#include "nodecore/protocol/words/field.h"
#include "nodecore/protocol/words/member_words.h"

#include <algorithm>
#include <cmath>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// Nothing if there was no error.
using Problem = std::optional<QString>;

std::unexpected<Error> invalidChange(const QString& problem)
{
    return failure(ErrorCode::Malformed, u"The change is invalid: %1. Nothing was changed."_s.arg(problem));
}

Result<QJsonObject> objectOf(const QByteArray& json)
{
    if (json.size() > ChangeBody::maxBytes)
        return failure(ErrorCode::TooLarge,
                       u"The description of a change may have at most %1 bytes. Nothing was changed."_s.arg(
                           ChangeBody::maxBytes));
    auto object = bodyObject(json);
    if (!object)
        return invalidChange(object.error());
    return *object;
}

std::optional<Slot> slotAt(const QJsonValue& value, std::optional<Partitioner> byHand)
{
    const double number = value.toDouble(-1);
    if (number < 0 || number > lastSlot.value || std::trunc(number) != number)
        return std::nullopt;
    const auto whole = static_cast<quint16>(number);
    return byHand ? slotOfHandPlacedToken(*byHand, whole) : Slot{whole};
}

// byHand: the array contains positions instead of slots.
std::vector<Slot> slotsOf(JsonReader& reader, QLatin1StringView name, std::optional<Partitioner> byHand)
{
    std::vector<Slot> tokens;
    const auto array = reader.array(name);
    if (!array)
        return tokens;
    if (array->isEmpty() || array->size() > static_cast<qsizetype>(Member::maxTokens)) {
        reader.fail(u"\"%1\" has to hold 1 to %2 numbers"_s.arg(name).arg(Member::maxTokens));
        return tokens;
    }
    for (const QJsonValue& value : *array) {
        const auto slot = slotAt(value, byHand);
        if (!slot) {
            const int most = byHand == Partitioner::Md5Mod10000 ? 9999 : lastSlot.value;
            reader.fail(u"\"%1\" has to hold whole numbers from 0 to %2"_s.arg(name).arg(most));
            return {};
        }
        tokens.push_back(*slot);
    }
    std::sort(tokens.begin(), tokens.end());
    if (std::adjacent_find(tokens.begin(), tokens.end()) != tokens.end())
        reader.fail(u"\"%1\" contains a number twice"_s.arg(name));
    return tokens;
}

std::vector<Slot> tokensOf(JsonReader& reader, Partitioner partitioner)
{
    std::vector<Slot> byHand = slotsOf(reader, field::positions, partitioner);
    std::vector<Slot> tokens = slotsOf(reader, field::slots, std::nullopt);
    if (!byHand.empty() && !tokens.empty())
        reader.fail(u"\"positions\" and \"slots\" cannot both be given"_s);
    return byHand.empty() ? tokens : byHand;
}

QString nameIn(JsonReader& reader, QLatin1StringView field, bool isNeeded)
{
    const QString name = reader.text(field).value_or(QString());
    if (isNeeded ? !isValidNodeName(name) : !name.isEmpty() && !isValidNodeName(name))
        reader.fail(u"\"%1\" has to be a name: 1 to 64 of a-z A-Z 0-9 . _ -"_s.arg(field));
    return name;
}

Force forceIn(JsonReader& reader)
{
    const Force accepted = reader.flag(field::accept).value_or(false) ? Force::Consequences : Force::No;
    return reader.flag(field::force).value_or(false) ? Force::Yes : accepted;
}

std::optional<int> wholeIn(JsonReader& reader, QLatin1StringView field, int most)
{
    const std::optional<double> number = reader.number(field, 1, most);
    if (number && std::trunc(*number) != *number)
        reader.fail(u"\"%1\" has to be a whole number"_s.arg(field));
    return number ? std::optional(static_cast<int>(*number)) : std::nullopt;
}

ReplicationWish replicationIn(JsonReader& reader)
{
    const ReplicationWish wish{wholeIn(reader, field::replicas, Replication::maxReplicas),
                               wholeIn(reader, field::readQuorum, Replication::maxReplicas),
                               wholeIn(reader, field::writeQuorum, Replication::maxReplicas)};
    if (wish.isEmpty())
        reader.fail(u"other settings need \"replicas\", \"read_quorum\" or \"write_quorum\""_s);
    return wish;
}

QStringList changeKinds()
{
    QStringList words;
    for (const auto& each : wordsOf<ChangeWish::Kind>)
        words.append(each.word);
    return words;
}

Problem readWish(const QJsonValue& value, Partitioner partitioner, ChangeWish& to)
{
    if (!value.isObject())
        return u"each of \"changes\" has to be an object with a \"kind\" and a \"node\""_s;
    JsonReader reader(value.toObject(), JsonSource::Request, u"in \"changes\""_s);
    const QStringList kinds = changeKinds();
    const auto kind = reader.oneOf(field::kind, kinds);
    if (!kind)
        reader.fail(u"each of \"changes\" needs a \"kind\": %1"_s.arg(kinds.join(u", "_s)));
    to.kind = valueOf<ChangeWish::Kind>(kind.value_or(QString())).value_or(to.kind);
    if (to.kind == ChangeWish::Kind::Settings)
        to.replication = replicationIn(reader);
    else if (to.kind != ChangeWish::Kind::Rebalance)
        to.name = nameIn(reader, field::node, true);
    if (to.kind == ChangeWish::Kind::Join || to.kind == ChangeWish::Kind::Move)
        to.tokenSlots = tokensOf(reader, partitioner);
    if (to.kind == ChangeWish::Kind::Join || to.kind == ChangeWish::Kind::Replace) {
        to.zone = nameIn(reader, field::zone, false);
        to.capacity =
            reader.number(field::capacity, Member::leastCapacity, Member::mostCapacity).value_or(to.capacity);
    }
    if (to.kind == ChangeWish::Kind::Join) {
        const double tokens = reader.number(field::tokens, 1, ChangeBody::maxTokens).value_or(to.tokens);
        if (std::trunc(tokens) != tokens)
            reader.fail(u"\"tokens\" in \"changes\" has to be a whole number"_s);
        to.tokens = static_cast<int>(tokens);
    }
    if (to.kind == ChangeWish::Kind::Replace)
        to.replaces = nameIn(reader, field::replaces, true);
    return reader.problem();
}

} // namespace

Result<std::vector<ChangeWish>> parsePlanBody(const QByteArray& json, Partitioner partitioner)
{
    const auto object = objectOf(json);
    if (!object)
        return std::unexpected(object.error());
    JsonReader reader(*object, JsonSource::Request);
    const auto changes = reader.array(field::changes);
    if (!changes || changes->isEmpty() || changes->size() > ChangeBody::maxChanges)
        reader.fail(u"\"changes\" has to be an array of 1 to %1 changes"_s.arg(ChangeBody::maxChanges));
    if (const Problem problem = reader.problem())
        return invalidChange(*problem);
    std::vector<ChangeWish> wishes;
    for (const QJsonValue& value : *changes) {
        ChangeWish wish;
        if (const Problem problem = readWish(value, partitioner, wish))
            return invalidChange(*problem);
        wishes.push_back(std::move(wish));
    }
    return wishes;
}

Result<std::vector<Slot>> parseTokensBody(const QByteArray& json, Partitioner partitioner)
{
    if (json.isEmpty())
        return std::vector<Slot>();
    const auto object = objectOf(json);
    if (!object)
        return std::unexpected(object.error());
    JsonReader reader(*object, JsonSource::Request);
    std::vector<Slot> tokens = tokensOf(reader, partitioner);
    if (const Problem problem = reader.problem())
        return invalidChange(*problem);
    return tokens;
}

Result<JoinBody> parseJoinBody(const QByteArray& json, Partitioner partitioner)
{
    if (json.isEmpty())
        return JoinBody();
    const auto object = objectOf(json);
    if (!object)
        return std::unexpected(object.error());
    JsonReader reader(*object, JsonSource::Request);
    JoinBody body{tokensOf(reader, partitioner), forceIn(reader)};
    if (const Problem problem = reader.problem())
        return invalidChange(*problem);
    return body;
}

Result<RemoveBody> parseRemoveBody(const QByteArray& json)
{
    const auto object = objectOf(json);
    if (!object)
        return std::unexpected(object.error());
    JsonReader reader(*object, JsonSource::Request);
    const RemoveBody body{nameIn(reader, field::node, true), forceIn(reader),
                          reader.flag(field::lost).value_or(false)};
    if (body.isLost && body.force == Force::Yes)
        reader.fail(
            u"\"force\" and \"lost\" cannot both be given: remove the member first, then give up its data"_s);
    if (const Problem problem = reader.problem())
        return invalidChange(*problem);
    return body;
}

Result<SettingsBody> parseSettingsBody(const QByteArray& json)
{
    const auto object = objectOf(json);
    if (!object)
        return std::unexpected(object.error());
    JsonReader reader(*object, JsonSource::Request);
    const SettingsBody body{replicationIn(reader), forceIn(reader)};
    if (const Problem problem = reader.problem())
        return invalidChange(*problem);
    return body;
}

Result<QString> parseMemberBody(const QByteArray& json)
{
    const auto object = objectOf(json);
    if (!object)
        return std::unexpected(object.error());
    JsonReader reader(*object, JsonSource::Request);
    const QString name = nameIn(reader, field::node, true);
    if (const Problem problem = reader.problem())
        return invalidChange(*problem);
    return name;
}

Result<Force> parseForceBody(const QByteArray& json)
{
    if (json.isEmpty())
        return Force::No;
    const auto object = objectOf(json);
    if (!object)
        return std::unexpected(object.error());
    JsonReader reader(*object, JsonSource::Request);
    const Force force = forceIn(reader);
    if (const Problem problem = reader.problem())
        return invalidChange(*problem);
    return force;
}

Result<std::optional<QString>> parseOptionalMemberBody(const QByteArray& json)
{
    if (parseNoBody(json))
        return std::optional<QString>();
    const auto name = parseMemberBody(json);
    if (!name)
        return std::unexpected(name.error());
    return std::optional(*name);
}

Result<void> parseNoBody(const QByteArray& json)
{
    if (json.isEmpty())
        return {};
    const auto object = objectOf(json);
    if (!object)
        return std::unexpected(object.error());
    if (const Problem problem = JsonReader(*object, JsonSource::Request).problem())
        return invalidChange(*problem);
    return {};
}

} // namespace ringmaster
