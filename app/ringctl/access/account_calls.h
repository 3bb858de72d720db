// SPDX-License-Identifier: GPL-3.0-or-later
// What the commands for users, grants and tokens share.
#pragma once

#include "app/ringctl/parts/await.h"
#include "app/ringctl/parts/command.h"
#include "nodecore/client/access/access_calls.h"
#include "nodecore/client/access/user_calls.h"

namespace ringmaster::ctl {

ClientResult<QJsonObject> getJson(const Invocation& in, const QString& path);
// Makes a call of user_calls.h, and waits for the answer.
template <class Request>
ClientResult<QJsonObject> awaitUserCall(const Invocation& in,
                                        void (*call)(NodeClient&, const Request&, QObject*,
                                                     ClientCallback<QJsonObject>),
                                        const Request& request)
{
    NodeClient client(in.nodes);
    return await<QJsonObject>([&](QObject* context, auto done) { call(client, request, context, done); });
}
// The user that the first argument names. Fails with "absent" if there is none.
ClientResult<ClientUser> namedUser(const Invocation& in);

// For commands that send many requests and would report each refusal as a failure of the cluster. Prints an
// error and returns its exit code if the user of a closed cluster has a lower role.
std::optional<ExitCode> refuseRoleBelow(const Invocation& in, UserRole least);

// The value of --role. Fails with Malformed unless it is between least and most.
[[nodiscard]] Result<UserRole> roleOption(const Invocation& in, UserRole least, UserRole most);
// "writer of cart:, reader of shop:"; empty if there are none.
QString grantsText(const QList<ClientGrant>& grants);
// Prints the user in the answer as one line, or the answer as JSON, or the error.
ExitCode printUser(const Invocation& in, const ClientResult<QJsonObject>& answer);

} // namespace ringmaster::ctl
