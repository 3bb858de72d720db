// SPDX-License-Identifier: GPL-3.0-or-later
// token create, list, revoke.
#include "app/common/value_reader.h"
#include "app/ringctl/access/account_calls.h"
#include "app/ringctl/parts/await.h"
#include "app/ringctl/parts/output.h"
#include "nodecore/base/utc.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/token_text.h"

#include <QDateTime>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::days longestTokenLifetime{3650}; // the cluster may allow less

QString expiryOfToken(const ClientToken& token)
{
    return QDateTime::fromSecsSinceEpoch(token.expires, utcZone).toString(Qt::ISODate);
}

ExitCode createTokenCommand(const Invocation& in)
{
    const cli::OptionValues values{{u"ttl"_s, {in.value(u"ttl"_s), u"--ttl"_s}}};
    cli::ValueReader reader(values);
    const TokenWish wish{.user = in.arguments.value(0),
                         .lifetime =
                             reader.duration(u"ttl"_s, {}, std::chrono::seconds(1), longestTokenLifetime),
                         .label = in.value(u"label"_s)};
    if (reader.error())
        return fail(*reader.error(), in.json);
    NodeClient client(in.nodes);
    const auto token =
        await<ClientToken>([&](QObject* context, auto done) { createToken(client, wish, context, done); });
    if (!token)
        return fail(token.error(), in.json);
    if (in.json) {
        printJson({{field::id, token->id},
                   {field::token, token->secret},
                   {field::user, token->user},
                   {field::label, token->label},
                   {field::expires, token->expires}});
        return ExitCode::Ok;
    }
    print(token->secret);
    note(u"Token %1 of %2, valid until %3. It cannot be shown again."_s.arg(token->id, token->user,
                                                                            expiryOfToken(*token)));
    return ExitCode::Ok;
}

ExitCode listTokensCommand(const Invocation& in)
{
    const auto answer = getJson(in, route::tokens);
    const auto tokens = parsedAnswer(answer, accessTokensFrom);
    if (!tokens)
        return fail(tokens.error(), in.json);
    QList<QStringList> rows;
    for (const ClientToken& token : *tokens)
        rows.append(
            {token.id, shown(token.user.toUtf8()), expiryOfToken(token), shown(token.label.toUtf8())});
    if (in.json)
        printJson(*answer);
    else
        print(rows.isEmpty() ? u"There are no tokens."_s
                             : table({u"ID"_s, u"USER"_s, u"EXPIRES"_s, u"LABEL"_s}, rows));
    return ExitCode::Ok;
}

ExitCode revokeTokenCommand(const Invocation& in)
{
    // A token that was given in place of its id must not travel in a URL.
    const std::optional<AccessTokenId> ofToken = idOfTokenText(in.arguments.first().toUtf8());
    const QString id = ofToken ? ofToken->toString() : in.arguments.first();
    NodeClient client(in.nodes);
    const auto answer =
        await<QJsonObject>([&](QObject* context, auto done) { revokeToken(client, id, context, done); });
    if (!answer)
        return fail(answer.error(), in.json);
    if (in.json)
        printJson(*answer);
    else
        print(u"revoked "_s + id);
    return ExitCode::Ok;
}

} // namespace

QList<Command> tokenCommands()
{
    return {
        {u"token create"_s,
         u"[USER]"_s,
         0,
         u"Create an access token for yourself or, as an admin, for a user."_s,
         u"Prints only the access token to the standard output. ringctl takes it from $RINGCTL_TOKEN, and other clients send it as \"Authorization: Bearer TOKEN\". It has the rights of its user."_s,
         {{u"ttl"_s, u"How long the access token is valid, such as 12h. Default: 30d."_s, u"DURATION"_s,
           u"30d"_s},
          {u"label"_s, u"What the access token is for; \"token list\" shows it."_s, u"TEXT"_s}},
         createTokenCommand,
         1},
        {u"token list"_s,
         {},
         0,
         u"List your valid access tokens or, as an admin, everybody's."_s,
         {},
         {},
         listTokensCommand},
        {u"token revoke"_s,
         u"ID"_s,
         1,
         u"End an access token before it expires."_s,
         u"ID is in \"ringctl token list\"; an access token that has leaked can stand for its ID. Exit code 3 if there is no such access token."_s,
         {},
         revokeTokenCommand}};
}

} // namespace ringmaster::ctl
