// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/dialects/dropwizard/bodies.h"

#include "nodecore/server/api/dialects/any_base64.h"
#include "nodecore/server/api/dialects/body_kind.h"

namespace ringmaster::dropwizard {

namespace {

using namespace Qt::StringLiterals;

std::unexpected<Error> refused(const QString& message)
{
    return failure(ErrorCode::Malformed, message);
}

// Absent and null are the same to Jackson, which wrote and read the original's JSON.
bool isMissing(const QJsonValue& value)
{
    return value.isUndefined() || value.isNull();
}

Result<Key> keyIn(const QJsonObject& object)
{
    const QJsonValue key = object.value("key"_L1);
    if (!key.isString())
        return refused(u"\"key\" has to be the key in base64."_s);
    return keyFromBase64(key.toString().toUtf8());
}

Result<std::optional<int>> quorumIn(const QJsonObject& object, QLatin1StringView name, int most)
{
    const QJsonValue value = object.value(name);
    if (isMissing(value))
        return std::nullopt;
    const int quorum = value.toInt(0); // 0 also if it is no whole number
    if (quorum < 1 || quorum > most)
        return refused(u"\"%1\" has to be a whole number from 1 to %2."_s.arg(name).arg(most));
    return quorum;
}

// What both kinds of requests have.
Result<ReadBody> keyAndQuorumIn(const QJsonObject& object, QLatin1StringView quorumName, int mostReplicas)
{
    const Result<Key> key = keyIn(object);
    if (!key)
        return std::unexpected(key.error());
    const auto quorum = quorumIn(object, quorumName, mostReplicas);
    if (!quorum)
        return std::unexpected(quorum.error());
    return ReadBody{*key, *quorum};
}

} // namespace

Result<Key> keyFromBase64(QByteArrayView text)
{
    std::optional<QByteArray> bytes = fromAnyBase64(text);
    if (!bytes)
        return refused(u"The key is not base64."_s);
    return Key::fromBytes(*std::move(bytes));
}

Result<ReadBody> parseReadBody(const HttpRequest& request, int mostReplicas)
{
    const Result<QJsonObject> object = jsonBodyOf(request);
    return object ? keyAndQuorumIn(*object, "minNumReads"_L1, mostReplicas) : std::unexpected(object.error());
}

Result<WriteBody> parseWriteBody(const HttpRequest& request, int mostReplicas)
{
    const Result<QJsonObject> object = jsonBodyOf(request);
    if (!object)
        return std::unexpected(object.error());
    const Result<ReadBody> common = keyAndQuorumIn(*object, "minNumWrites"_L1, mostReplicas);
    if (!common)
        return std::unexpected(common.error());
    const QJsonValue value = object->value("value"_L1);
    const auto bytes = value.isString() ? fromAnyBase64(value.toString().toUtf8()) : std::nullopt;
    if (!bytes)
        return refused(u"\"value\" has to be the value in base64; the empty text deletes the key."_s);
    const QJsonValue version = object->value("fromVersion"_L1);
    if (!isMissing(version) && !version.isString())
        return refused(u"\"fromVersion\" has to be the version of the last read, or empty."_s);
    return WriteBody{.key = common->key,
                     .value = *bytes,
                     .fromVersion = version.toString().toUtf8(),
                     .minNumWrites = common->minNumReads};
}

} // namespace ringmaster::dropwizard
