// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the answers about users and tokens. Pure functions; the input is untrusted, as in client_json.h.
#pragma once

#include "nodecore/client/client_json.h"
#include "nodecore/protocol/answers/accounts.h"
#include "nodecore/protocol/rights.h"
#include "nodecore/protocol/words/security.h"

namespace ringmaster {

Parsed<ClientUser> identityFrom(const QJsonObject& object);
Parsed<QList<ClientUser>> usersFrom(const QJsonObject& object);
Parsed<ClientToken> newTokenFrom(const QJsonObject& object);
Parsed<QList<ClientToken>> accessTokensFrom(const QJsonObject& object);
// stats: the answer of /api/v1/stats.
Parsed<NodeSecurity> securityInStats(const QJsonObject& stats);

// A role that this program does not know allows nothing.
inline AccessRights rightsOf(const ClientUser& user)
{
    AccessRights rights{.role = user.role.value().value_or(UserRole::None)};
    for (const ClientGrant& grant : user.grants)
        rights.grants.push_back({grant.prefix, grant.role.value().value_or(UserRole::None)});
    return rights;
}

} // namespace ringmaster
