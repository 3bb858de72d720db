// SPDX-License-Identifier: GPL-3.0-or-later
// The users and tokens of a closed cluster. fields.h explains the lists.
#pragma once

#include "nodecore/protocol/words/access_words.h"
#include "nodecore/protocol/words/api_word.h"

#include <QByteArray>
#include <QList>
#include <QString>

namespace ringmaster {

inline constexpr qsizetype mostAccessRecords = 100'000; // of a list of users, grants or tokens

struct ClientGrant {
    QByteArray prefix;
    ApiWord<UserRole> role;
    friend bool operator==(const ClientGrant&, const ClientGrant&) = default;

    static void fields(auto& json, auto& grant)
    {
        json("prefix", grant.prefix, {.isRequired = true});
        json("role", grant.role, {.isRequired = true});
    }
};

struct ClientUser {
    QString user; // empty: anonymous
    ApiWord<UserRole> role;
    QList<ClientGrant> grants;
    bool hasPassword = false; // known only in the list of users
    friend bool operator==(const ClientUser&, const ClientUser&) = default;

    static void fields(auto& json, auto& user)
    {
        json("user", user.user);
        json("role", user.role, {.isRequired = true});
        json(field::grants, user.grants, {.most = mostAccessRecords});
        json(field::hasPassword, user.hasPassword);
    }
};

struct ClientToken {
    QString id;
    QString user;
    QString label;
    qint64 created = 0;  // seconds since 1970
    qint64 expires = 0;  // likewise
    QString secret = {}; // only in the answer that creates the token

    static void fields(auto& json, auto& token)
    {
        json("id", token.id, {.most = 64, .isRequired = true});
        json("user", token.user, {.isRequired = true});
        json("label", token.label, {.most = 1024});
        json("created", token.created);
        json("expires", token.expires);
        json(field::token, token.secret, {.most = 1024, .isWritten = !token.secret.isEmpty()});
    }
};

} // namespace ringmaster
