// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/access/access_json.h"

#include "nodecore/protocol/answers/fields.h"

namespace ringmaster {

namespace {

constexpr qsizetype mostAccessRecords = 100'000;
constexpr qsizetype maxTokenTextLength = 1024;

ClientUser readIdentity(JsonReader& from)
{
    ClientUser identity{.user = from.textOr(field::user, maxNameLength, {}),
                        .role = from.requiredWord<UserRole>(field::role),
                        .grants = {},
                        .hasPassword = from.flagOr(field::hasPassword, false)};
    from.each(field::grants, mostAccessRecords, [&](JsonReader& grant) {
        const std::optional<QByteArray> prefix = bytesField(grant.object(), field::prefix);
        if (!prefix)
            grant.reject(field::prefix);
        identity.grants.append({prefix.value_or(QByteArray()), grant.requiredWord<UserRole>(field::role)});
    });
    return identity;
}

ClientToken readAccessToken(JsonReader& from)
{
    return {.id = from.requiredText(field::id, maxWordLength),
            .user = from.requiredText(field::user, maxNameLength),
            .label = from.textOr(field::label, maxTokenTextLength, {}),
            .expires = from.integerOr(field::expires, 0),
            .secret = {}};
}

template <class T>
Parsed<QList<T>> accessRecordsIn(const QJsonObject& object, QLatin1StringView name, T (*read)(JsonReader&))
{
    JsonReader from(object, JsonSource::Answer);
    QList<T> records;
    from.require(name);
    from.each(name, mostAccessRecords, [&](JsonReader& one) { records.append(read(one)); });
    return finished(from, records);
}

} // namespace

Parsed<ClientUser> identityFrom(const QJsonObject& object)
{
    JsonReader from(object, JsonSource::Answer);
    const ClientUser identity = readIdentity(from);
    return finished(from, identity);
}

Parsed<QList<ClientUser>> usersFrom(const QJsonObject& object)
{
    return accessRecordsIn(object, field::users, readIdentity);
}

Parsed<ClientToken> newTokenFrom(const QJsonObject& object)
{
    JsonReader from(object, JsonSource::Answer);
    ClientToken token = readAccessToken(from);
    token.secret = from.requiredText(field::token, maxTokenTextLength);
    return finished(from, token);
}

Parsed<QList<ClientToken>> accessTokensFrom(const QJsonObject& object)
{
    return accessRecordsIn(object, field::tokens, readAccessToken);
}

Parsed<NodeSecurity> securityInStats(const QJsonObject& stats)
{
    JsonReader from(stats.value(NodeSecurity::objectName).toObject(), JsonSource::Answer,
                    NodeSecurity::objectName);
    return readAnswer<NodeSecurity>(from).transform([](NodeSecurity security) {
        security.certificateExpires = qMax<qint64>(0, security.certificateExpires);
        return security;
    });
}

} // namespace ringmaster
