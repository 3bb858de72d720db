// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/access/access_calls.h"

#include "nodecore/protocol/route.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

void askIdentity(NodeClient& client, QObject* context, ClientCallback<ClientUser> done)
{
    client.json(route::whoAmI, context, parsedBy(identityFrom, std::move(done)));
}

void createToken(NodeClient& client, const TokenWish& wish, QObject* context,
                 ClientCallback<ClientToken> done)
{
    QJsonObject body{{field::ttlS, static_cast<qint64>(wish.lifetime.count())}};
    if (!wish.user.isEmpty())
        body.insert(field::user, wish.user);
    if (!wish.label.isEmpty())
        body.insert(field::label, wish.label);
    client.post(route::tokens, body, context, parsedBy(newTokenFrom, std::move(done)));
}

void revokeToken(NodeClient& client, const QString& id, QObject* context, ClientCallback<QJsonObject> done)
{
    client.send("DELETE", route::filled(route::token, QString::fromLatin1(pathSegment(id.toUtf8()))), {},
                context, std::move(done));
}

bool needsSignIn(const ClientError& error)
{
    return error.word == ErrorWord::Unauthenticated || error.tls == TlsProblem::UnknownAuthority ||
           error.tls == TlsProblem::ClientCertificate;
}

bool lacksRights(const ClientError& error)
{
    return error.word == ErrorWord::Unauthenticated || error.word == ErrorWord::Forbidden;
}

} // namespace ringmaster
