// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/access/access_json.h"

#include "nodecore/client/answer_reader.h"

namespace ringmaster {

namespace {

constexpr qsizetype mostAccessRecords = 100'000;
constexpr qsizetype maxTokenTextLength = 1024;

ClientUser readIdentity(AnswerReader& from)
{
    ClientUser identity{.user = from.text(field::user, maxNameLength, {}),
                        .role = from.requiredWord<UserRole>(field::role),
                        .grants = {},
                        .hasPassword = from.boolean(field::hasPassword, false)};
    from.each(field::grants, mostAccessRecords, [&](AnswerReader& grant) {
        const std::optional<QByteArray> prefix = bytesField(grant.object(), field::prefix);
        if (!prefix)
            grant.fail(field::prefix);
        identity.grants.append({prefix.value_or(QByteArray()), grant.requiredWord<UserRole>(field::role)});
    });
    return identity;
}

ClientToken readAccessToken(AnswerReader& from)
{
    return {.id = from.requiredText(field::id, maxWordLength),
            .user = from.requiredText(field::user, maxNameLength),
            .label = from.text(field::label, maxTokenTextLength, {}),
            .expires = from.integer(field::expires, 0),
            .secret = {}};
}

template <class T>
Parsed<QList<T>> accessRecordsIn(const QJsonObject& object, QLatin1StringView name, T (*read)(AnswerReader&))
{
    AnswerReader from(object, {});
    QList<T> records;
    from.require(name);
    from.each(name, mostAccessRecords, [&](AnswerReader& one) { records.append(read(one)); });
    return finished(from, records);
}

} // namespace

Parsed<ClientUser> identityFrom(const QJsonObject& object)
{
    AnswerReader from(object, {});
    const ClientUser identity = readIdentity(from);
    return finished(from, identity);
}

Parsed<QList<ClientUser>> usersFrom(const QJsonObject& object)
{
    return accessRecordsIn(object, field::users, readIdentity);
}

Parsed<ClientToken> newTokenFrom(const QJsonObject& object)
{
    AnswerReader from(object, {});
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
    AnswerReader from(stats.value(NodeSecurity::objectName).toObject(), NodeSecurity::objectName);
    const NodeSecurity security{.tls = from.boolean(NodeSecurity::tlsField, false),
                                .insecure = from.boolean(NodeSecurity::insecureField, false),
                                .certificateExpires =
                                    qMax(0, from.object().value(NodeSecurity::expiresField).toInteger())};
    return finished(from, security);
}

} // namespace ringmaster
