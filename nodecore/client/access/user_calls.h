// SPDX-License-Identifier: GPL-3.0-or-later
// Calls that list and change the users of a closed cluster. Callbacks behave like those of NodeClient. A
// change answers with the user as it is afterwards, for identityFrom(); a removal with the name alone.
#pragma once

#include "nodecore/client/access/access_json.h"

namespace ringmaster {

enum class UserAct {
    Add, // fails with "conflict" if the user exists
    Set, // fails with "absent" unless the user exists
};

struct UserRequest {
    UserAct act = UserAct::Add;
    QString name;
    std::optional<UserRole> role = {};    // nothing: unchanged
    std::optional<QString> password = {}; // nothing: unchanged; empty: the user has none
};

struct GrantRequest {
    QString user;
    QByteArray prefix;
    std::optional<UserRole> role = {}; // nothing: the grant is taken away
};

struct PasswordRequest {
    QString present;
    QString password;
};

void storeUser(NodeClient& client, const UserRequest& request, QObject* context,
               ClientCallback<QJsonObject> done);
void removeUser(NodeClient& client, const QString& name, QObject* context, ClientCallback<QJsonObject> done);
// The cluster changes the one grant, so that clients which work at the same time lose none.
void storeGrant(NodeClient& client, const GrantRequest& request, QObject* context,
                ClientCallback<QJsonObject> done);
// For any user. Fails with "forbidden" if the present password is wrong.
void changeOwnPassword(NodeClient& client, const PasswordRequest& request, QObject* context,
                       ClientCallback<QJsonObject> done);

} // namespace ringmaster
