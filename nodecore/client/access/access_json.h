// SPDX-License-Identifier: GPL-3.0-or-later
// Users and tokens of a closed cluster as values, and their conversion from the API's JSON. Pure functions;
// the input is untrusted, as in client_json.h.
#pragma once

#include "nodecore/client/client_json.h"
#include "nodecore/protocol/words/access_words.h"
#include "nodecore/protocol/words/security.h"

namespace ringmaster {

struct ClientGrant {
    QByteArray prefix;
    ApiWord<UserRole> role;
    friend bool operator==(const ClientGrant&, const ClientGrant&) = default;
};

struct ClientUser {
    QString user; // empty: anonymous
    ApiWord<UserRole> role;
    QList<ClientGrant> grants;
    bool hasPassword = false; // known only in the list of users
    friend bool operator==(const ClientUser&, const ClientUser&) = default;
};

struct ClientToken {
    QString id;
    QString user;
    QString label;
    qint64 expires = 0; // seconds since 1970
    QString secret;     // only in the answer that creates the token
};

Parsed<ClientUser> identityFrom(const QJsonObject& object);
Parsed<QList<ClientUser>> usersFrom(const QJsonObject& object);
Parsed<ClientToken> newTokenFrom(const QJsonObject& object);
Parsed<QList<ClientToken>> accessTokensFrom(const QJsonObject& object);
// stats: the answer of /api/v1/stats.
Parsed<NodeSecurity> securityInStats(const QJsonObject& stats);

} // namespace ringmaster
