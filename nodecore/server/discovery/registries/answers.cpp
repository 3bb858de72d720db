// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/discovery/registries/answers.h"

#include "nodecore/base/json_document.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

std::unexpected<Error> notAnAnswer(QLatin1StringView expected)
{
    return failure(ErrorCode::Malformed, u"its answer is not %1"_s.arg(expected));
}

// Both registries leave out an empty value. Returns nothing for anything else that is not base64.
std::optional<QByteArray> bytesOfBase64(const QJsonValue& value)
{
    if (!value.isString() && !value.isUndefined() && !value.isNull())
        return std::nullopt;
    const auto bytes =
        QByteArray::fromBase64Encoding(value.toString().toLatin1(), QByteArray::AbortOnBase64DecodingErrors);
    return bytes ? std::optional(*bytes) : std::nullopt;
}

// Every answer of etcd has a header with the store's revision.
bool hasEtcdHeader(const QJsonValue& answer)
{
    return answer[u"header"][u"revision"].isString();
}

} // namespace

Result<QByteArray> etcd::parseToken(const QByteArray& body)
{
    static const QRegularExpression headerValue(uR"(\A[!-~]{1,4096}\z)"_s);
    const QString token = documentFrom(body).object().value(u"token").toString();
    if (!headerValue.match(token).hasMatch())
        return notAnAnswer("a token"_L1);
    return token.toLatin1();
}

Result<QString> etcd::parseGrant(const QByteArray& body)
{
    const qint64 id = documentFrom(body).object().value(u"ID").toString().toLongLong();
    if (id == 0)
        return notAnAnswer("a lease"_L1);
    return QString::number(id);
}

Result<bool> etcd::parseKeepAlive(const QByteArray& body)
{
    const QJsonValue result = documentFrom(body).object().value(u"result");
    if (!hasEtcdHeader(result))
        return notAnAnswer("the renewal of a lease"_L1);
    return result[u"TTL"].toString().toLongLong() > 0;
}

Result<Listing> etcd::parseRange(const QByteArray& body, const QByteArray& folder)
{
    const QJsonValue answer = documentFrom(body).object();
    const QJsonValue pairs = answer[u"kvs"];
    if (!hasEtcdHeader(answer) || !(pairs.isArray() || pairs.isUndefined()))
        return notAnAnswer("a range of keys"_L1);
    if (answer[u"more"].toBool())
        return tooManyEntries();
    Listing listing;
    for (const QJsonValue pair : pairs.toArray()) {
        const auto key = bytesOfBase64(pair[u"key"]);
        const auto value = bytesOfBase64(pair[u"value"]);
        if (!key || !value || !key->startsWith(folder))
            return notAnAnswer("a range of the requested keys"_L1);
        if (*key == folder + "founder")
            listing.founderMark = *value;
        else if (key->startsWith(folder + "nodes/"))
            listing.add(*value);
        if (listing.size() > Listing::maxEntries)
            return tooManyEntries();
    }
    return listing;
}

Result<consul::Keys> consul::parseKeys(const QByteArray& body, const QString& folder)
{
    const QJsonDocument answer = documentFrom(body);
    if (!answer.isArray())
        return notAnAnswer("a list of keys"_L1);
    Keys keys;
    for (const QJsonValue pair : answer.array()) {
        const QString key = pair[u"Key"].toString();
        const auto value = bytesOfBase64(pair[u"Value"]);
        if (!value || !key.startsWith(folder))
            return notAnAnswer("a list of the requested keys"_L1);
        if (key == folder + "founder"_L1)
            keys.founderMark = *value;
        else if (key == folder + "ring"_L1)
            keys.ring = *value;
    }
    return keys;
}

Result<Listing> consul::parseHealth(const QByteArray& body)
{
    const QJsonDocument answer = documentFrom(body);
    if (!answer.isArray())
        return notAnAnswer("a list of services"_L1);
    const auto isCritical = [](const QJsonValue& check) { return check[u"Status"] == "critical"_L1; };
    Listing listing;
    for (const QJsonValue instance : answer.array()) {
        if (!instance[u"Service"].isObject() || !instance[u"Checks"].isArray())
            return notAnAnswer("a list of services"_L1);
        const QJsonArray checks = instance[u"Checks"].toArray();
        if (std::none_of(checks.begin(), checks.end(), isCritical))
            listing.add(instance[u"Service"][u"Meta"][entryKey].toString().toUtf8());
        if (listing.size() > Listing::maxEntries)
            return tooManyEntries();
    }
    return listing;
}

} // namespace ringmaster
