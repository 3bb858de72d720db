// SPDX-License-Identifier: GPL-3.0-or-later
// Calls about who the client is, and about its tokens. Callbacks behave like those of NodeClient.
#pragma once

#include "nodecore/client/access/access_json.h"

#include <chrono>

namespace ringmaster {

struct TokenWish {
    QString user; // empty: the client itself
    std::chrono::seconds lifetime;
    QString label;
};

void askIdentity(NodeClient& client, QObject* context, ClientCallback<ClientUser> done);
void createToken(NodeClient& client, const TokenWish& wish, QObject* context,
                 ClientCallback<ClientToken> done);
void revokeToken(NodeClient& client, const QString& id, QObject* context, ClientCallback<QJsonObject> done);

// Returns true if a closed node has answered, and other credentials would help.
bool needsSignIn(const ClientError& error);
// Returns true if the node does not know the client, or does not allow the request (401 or 403).
bool lacksRights(const ClientError& error);

} // namespace ringmaster
