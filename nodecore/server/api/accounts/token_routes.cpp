// SPDX-License-Identifier: GPL-3.0-or-later
// Routes for tokens. Users manage their own tokens, admins those of everybody.
#include "nodecore/protocol/answers/accounts.h"
#include "nodecore/protocol/answers/fields.h"
#include "nodecore/protocol/route.h"
#include "nodecore/server/api/accounts/account_bodies.h"
#include "nodecore/server/api/accounts/account_routes.h"

#include <QJsonArray>

namespace ringmaster {

namespace {

constexpr qint64 msInSecond = 1000;

bool mayManage(const Principal& client, const TokenRecord& token)
{
    return client.rights.permits(Permission::Administer) || token.user == client.user;
}

QJsonObject tokenJson(AccessTokenId id, const TokenRecord& token, const QByteArray& secret = {})
{
    return answerJson(ClientToken{.id = id.toString(),
                                  .user = token.userName,
                                  .label = token.label,
                                  .created = token.created.msSinceEpoch / msInSecond,
                                  .expires = token.expires.msSinceEpoch / msInSecond,
                                  .secret = QString::fromLatin1(secret)});
}

std::optional<HttpRefusal> refusalOfNewToken(const Principal& client, const TokenBody& body)
{
    const bool isAdmin = client.rights.permits(Permission::Administer);
    if (!isAdmin && client.name.isEmpty())
        return HttpRefusal{ErrorWord::Unauthenticated, QStringLiteral("Only a user can have tokens.")};
    if (!isAdmin && body.user.value_or(client.name) != client.name)
        return HttpRefusal{ErrorWord::Forbidden,
                           QStringLiteral("Only an admin makes tokens for other users.")};
    // Otherwise a stolen token would outlive its expiry and its revocation.
    if (!isAdmin && client.credential == CredentialKind::Token)
        return HttpRefusal{ErrorWord::Forbidden,
                           QStringLiteral("A token cannot make another token. Use your password or your "
                                          "certificate, or ask an admin.")};
    if (!body.user && client.user == UserId{})
        return HttpRefusal{
            ErrorWord::Malformed,
            QStringLiteral("A token belongs to a user with a record; root and nodes have none. "
                           "Name the user that the token is for.")};
    return std::nullopt;
}

void createToken(AccessControl* const& access, ApiRequest& request, const HttpReply& reply)
{
    const Result<TokenBody> body = parseTokenBody(request.http.body);
    if (!body)
        return reply.fail(body.error());
    const Principal& client = *request.principal;
    if (const std::optional<HttpRefusal> refusal = refusalOfNewToken(client, *body))
        return reply.fail(*refusal);
    const AccessTokenId id{randomRecordId()};
    const QByteArray text = newTokenText(id);
    const WallTime now = access->clock().wallNow();
    const QString name = body->user.value_or(client.name);
    const TokenRecord wanted{.userName = name,
                             .user = name == client.name ? client.user : UserId{},
                             .hash = hashOfTokenText(text),
                             .label = body->label,
                             .created = now,
                             .expires = {now.msSinceEpoch + body->life.count() * msInSecond}};
    const auto add = [id, text, wanted](UserDirectory& directory) {
        TokenRecord token = wanted;
        if (const UserRecord* owner = directory.user(token.userName); owner && token.user == UserId{})
            token.user = owner->id;
        return directory.addToken(id, token).transform([&] { return tokenJson(id, token, text); });
    };
    AccountChange(*access, request, reply, "token-created")
        .store(add, {{field::id, id.toString()},
                     {field::name, name},
                     {field::expires, wanted.expires.msSinceEpoch / msInSecond}});
}

void listTokens(AccessControl* const& access, ApiRequest& request, const HttpReply& reply)
{
    const WallTime now = access->clock().wallNow();
    showDirectory(*access, reply, [client = request.principal, now](const UserDirectory& directory) {
        QJsonArray tokens;
        for (const auto& [id, token] : directory.tokens()) {
            if (token.isValidAt(now) && mayManage(*client, token))
                tokens += tokenJson(id, token);
        }
        return QJsonObject{{field::tokens, tokens}};
    });
}

void deleteToken(AccessControl* const& access, ApiRequest& request, const HttpReply& reply)
{
    const AccessTokenId id{request.path.front().encoded.toByteArray().toULongLong(nullptr, 16)};
    const auto revoke = [id, client = request.principal](UserDirectory& directory) -> Result<QJsonObject> {
        const auto found = directory.tokens().find(id);
        if (found == directory.tokens().end() || found->second.hash.isEmpty() ||
            !mayManage(*client, found->second))
            return failure(ErrorCode::Absent, QStringLiteral("There is no token with this id."));
        directory.revokeToken(id);
        return tokenJson(id, found->second);
    };
    AccountChange(*access, request, reply, "token-revoked").store(revoke, {{field::id, id.toString()}});
}

} // namespace

std::vector<Route> tokenRoutes(AccessControl& access)
{
    AccessControl* const ports = &access;
    return {
        {HttpMethod::Get, route::tokens.data(), Permission::Identified, handledBy(listTokens, ports)},
        {HttpMethod::Post, route::tokens.data(), Permission::Identified, handledBy(createToken, ports)},
        {HttpMethod::Delete, route::token.data(), Permission::Identified, handledBy(deleteToken, ports)},
    };
}

} // namespace ringmaster
