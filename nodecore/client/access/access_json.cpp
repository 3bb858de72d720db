// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/access/access_json.h"

#include "nodecore/protocol/answers/fields.h"

namespace ringmaster {

Parsed<ClientUser> identityFrom(const QJsonObject& object)
{
    return answerFrom<ClientUser>(object);
}

Parsed<QList<ClientUser>> usersFrom(const QJsonObject& object)
{
    return requiredField<QList<ClientUser>>(object, field::users, mostAccessRecords);
}

Parsed<ClientToken> newTokenFrom(const QJsonObject& object)
{
    JsonReader from(object, JsonSource::Answer);
    from.requiredText(field::token, JsonReader::unlimited);
    return readAnswer<ClientToken>(from);
}

Parsed<QList<ClientToken>> accessTokensFrom(const QJsonObject& object)
{
    return requiredField<QList<ClientToken>>(object, field::tokens, mostAccessRecords);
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
