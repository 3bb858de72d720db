// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/access/user_calls.h"

#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/password_words.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

QString pathOfUser(const QString& name)
{
    return route::filled(route::user, QString::fromLatin1(pathSegment(name.toUtf8())));
}

} // namespace

void storeUser(NodeClient& client, const UserRequest& request, QObject* context,
               ClientCallback<QJsonObject> done)
{
    QJsonObject body{{field::exists, request.act == UserAct::Set}};
    if (request.role)
        body.insert(field::role, textOf(*request.role));
    if (request.password)
        body.insert(field::password, *request.password);
    client.send("PUT", pathOfUser(request.name), body, context, std::move(done));
}

void removeUser(NodeClient& client, const QString& name, QObject* context, ClientCallback<QJsonObject> done)
{
    client.send("DELETE", pathOfUser(name), {}, context, std::move(done));
}

void storeGrant(NodeClient& client, const GrantRequest& request, QObject* context,
                ClientCallback<QJsonObject> done)
{
    const QString path =
        pathOfUser(request.user) + u"/grants/"_s + QString::fromLatin1(pathSegment(request.prefix));
    if (request.role)
        client.send("PUT", path, {{field::role, textOf(*request.role)}}, context, std::move(done));
    else
        client.send("DELETE", path, {}, context, std::move(done));
}

void changeOwnPassword(NodeClient& client, const PasswordRequest& request, QObject* context,
                       ClientCallback<QJsonObject> done)
{
    const QJsonObject body{{field::presentPassword, request.present}, {field::password, request.password}};
    client.send("PUT", route::whoAmI, body, context, std::move(done));
}

} // namespace ringmaster
