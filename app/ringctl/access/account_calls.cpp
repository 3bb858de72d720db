// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/access/account_calls.h"

#include "app/ringctl/parts/await.h"
#include "app/ringctl/parts/output.h"
#include "nodecore/protocol/route.h"

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

ClientResult<QJsonObject> getJson(const Invocation& in, const QString& path)
{
    NodeClient client(in.nodes);
    return await<QJsonObject>([&](QObject* context, auto done) { client.json(path, context, done); });
}

ClientResult<ClientUser> namedUser(const Invocation& in)
{
    const auto users = parsedAnswer(getJson(in, route::users), usersFrom);
    if (!users)
        return std::unexpected(users.error());
    const auto user = std::ranges::find(*users, in.arguments.first(), &ClientUser::user);
    if (user != users->end())
        return *user;
    ClientError error;
    error.status = httpStatusOf(ErrorWord::Absent);
    error.word = ErrorWord::Absent;
    error.message =
        u"There is no user %1. See \"ringctl user list\"."_s.arg(shown(in.arguments.first().toUtf8()));
    return std::unexpected(error);
}

std::optional<ExitCode> refuseRoleBelow(const Invocation& in, UserRole least)
{
    if (!usesTls(in.nodes.first()))
        return std::nullopt;
    const auto user = parsedAnswer(getJson(in, route::whoAmI), identityFrom);
    // After an error the command goes on, and its first request reports the cause.
    if (!user || user->role.value().value_or(least) >= least)
        return std::nullopt;
    ClientError error;
    const ErrorWord word = user->user.isEmpty() ? ErrorWord::Unauthenticated : ErrorWord::Forbidden;
    error.status = httpStatusOf(word);
    error.word = word;
    error.message =
        u"This command needs the role %1, but you have the role %2."_s.arg(textOf(least), user->role.text());
    return fail(error, in.json);
}

Result<UserRole> roleOption(const Invocation& in, UserRole least, UserRole most)
{
    QStringList words;
    for (const auto& [role, word] : wordsOf<UserRole>) {
        if (role < least || role > most)
            continue;
        if (in.value(u"role"_s) == word)
            return role;
        words.append(word);
    }
    return failure(ErrorCode::Malformed, u"Give --role one of: %1."_s.arg(words.join(u", "_s)));
}

QString grantsText(const QList<ClientGrant>& grants)
{
    QStringList texts;
    for (const ClientGrant& grant : grants)
        texts.append(u"%1 of %2"_s.arg(grant.role.text(), shown(grant.prefix)));
    return texts.join(u", "_s);
}

ExitCode printUser(const Invocation& in, const ClientResult<QJsonObject>& answer)
{
    const auto user = parsedAnswer(answer, identityFrom);
    if (!user)
        return fail(user.error(), in.json);
    if (in.json) {
        printJson(*answer);
        return ExitCode::Ok;
    }
    const QString name = user->user.isEmpty() ? u"anonymous"_s : shown(user->user.toUtf8());
    const QString grants = user->grants.isEmpty() ? QString() : u"; "_s + grantsText(user->grants);
    print(u"%1: %2%3"_s.arg(name, user->role.text(), grants));
    return ExitCode::Ok;
}

} // namespace ringmaster::ctl
