// SPDX-License-Identifier: GPL-3.0-or-later
// whoami, user add, list, set, password, remove.
#include "app/common/file_bytes.h"
#include "app/ringctl/access/account_calls.h"
#include "app/ringctl/access/password_prompt.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/ring/ring_change.h"
#include "nodecore/protocol/route.h"

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 maxPasswordFileBytes = 4096;

Result<QString> passwordInFile(const QString& path)
{
    return cli::bytesOfFile(path, maxPasswordFileBytes).and_then([](QByteArray line) -> Result<QString> {
        while (line.endsWith('\n') || line.endsWith('\r'))
            line.chop(1);
        if (!line.isValidUtf8() || line.contains('\n'))
            return failure(ErrorCode::Malformed, u"The password must be one line of UTF-8."_s);
        return QString::fromUtf8(line);
    });
}

Result<QString> passwordTypedTwice(const QString& user, const QString& otherwise)
{
    const Result<QString> first = askPassword(u"New password of %1: "_s.arg(user), otherwise);
    const Result<QString> second = first ? askPassword(u"Again: "_s, otherwise) : first;
    if (second && *first != *second)
        return failure(ErrorCode::Malformed, u"The passwords differ. Nothing was changed."_s);
    return second;
}

// An empty password tells the cluster that the user has none.
Result<QString> newPassword(const Invocation& in)
{
    if (in.isSet(u"no-password"_s))
        return QString();
    const Result<QString> password =
        in.isSet(u"password-file"_s)
            ? passwordInFile(in.value(u"password-file"_s))
            : passwordTypedTwice(in.arguments.first(), u"Use --password-file FILE, or --no-password."_s);
    if (password && password->isEmpty())
        return failure(ErrorCode::Malformed,
                       u"The password is empty. For a user without one, use --no-password."_s);
    return password;
}

ExitCode changePasswordCommand(const Invocation& in)
{
    const auto self = parsedAnswer(getJson(in, route::whoAmI), identityFrom);
    if (!self)
        return fail(self.error(), in.json);
    Result<QString> present = qEnvironmentVariable("RINGCTL_PASSWORD");
    if (present->isEmpty())
        present = askPassword(u"Present password of %1: "_s.arg(self->user), u"Set RINGCTL_PASSWORD."_s);
    if (!present)
        return fail(present.error(), in.json);
    const Result<QString> password = in.isSet(u"password-file"_s)
                                         ? passwordInFile(in.value(u"password-file"_s))
                                         : passwordTypedTwice(self->user, u"Use --password-file FILE."_s);
    if (!password)
        return fail(password.error(), in.json);
    return printUser(in, awaitUserCall(in, changeOwnPassword,
                                       PasswordRequest{.present = *present, .password = *password}));
}

// "user set" needs an admin, but anybody may change their own password.
ClientResult<bool> setsOnlyOwnPassword(const Invocation& in)
{
    if (in.isSet(u"role"_s) || in.isSet(u"no-password"_s))
        return false;
    return parsedAnswer(getJson(in, route::whoAmI), identityFrom).transform([&in](const auto& self) {
        return self.user == in.arguments.first() && self.role != UserRole::Admin;
    });
}

ExitCode putUser(const Invocation& in, UserAct act)
{
    const int passwordOptions =
        in.isSet(u"ask-password"_s) + in.isSet(u"password-file"_s) + in.isSet(u"no-password"_s);
    if (passwordOptions > 1)
        return fail(ExitCode::Usage, u"usage"_s, u"Give only one of the options for the password."_s,
                    in.json);
    if (act == UserAct::Set && passwordOptions == 0 && !in.isSet(u"role"_s))
        return fail(ExitCode::Usage, u"usage"_s, u"Give --role, or an option for the password."_s, in.json);
    const ClientResult<bool> isOwn = act == UserAct::Set ? setsOnlyOwnPassword(in) : false;
    if (!isOwn)
        return fail(isOwn.error(), in.json);
    if (*isOwn)
        return changePasswordCommand(in);
    UserRequest request{.act = act, .name = in.arguments.first()};
    if (act == UserAct::Add || in.isSet(u"role"_s)) {
        const Result<UserRole> role = roleOption(in, UserRole::None, UserRole::Admin);
        if (!role)
            return fail(role.error(), in.json);
        request.role = *role;
    }
    // The cluster checks this again with the change. Checking it first saves typing a password for nothing.
    const auto existing = namedUser(in);
    if (!existing && (act == UserAct::Set || existing.error().word != ErrorWord::Absent))
        return fail(existing.error(), in.json);
    if (existing && act == UserAct::Add)
        return fail(ExitCode::Conflict, u"conflict"_s,
                    u"The user %1 exists. Change it with \"ringctl user set\"."_s.arg(existing->user),
                    in.json);
    if (act == UserAct::Add || passwordOptions == 1) {
        const Result<QString> password = newPassword(in);
        if (!password)
            return fail(password.error(), in.json);
        request.password = *password;
    }
    return printUser(in, awaitUserCall(in, storeUser, request));
}

QString adviceOnFirstUser(const Invocation& in)
{
    const auto security = parsedAnswer(getJson(in, route::stats), securityInStats);
    if (security && !security->tls)
        return u"Without TLS everybody may do everything. For users, start the nodes with --tls-cert, --tls-key and --tls-ca."_s;
    return u"Add one with \"%1\"."_s.arg(in.nextCommand(u"user add NAME --role ROLE"_s));
}

ExitCode listUsers(const Invocation& in)
{
    const auto answer = getJson(in, route::users);
    const auto users = parsedAnswer(answer, usersFrom);
    if (!users)
        return fail(users.error(), in.json);
    QList<QStringList> rows;
    for (const ClientUser& user : *users)
        rows.append({shown(user.user.toUtf8()), user.role.text(), user.hasPassword ? u"yes"_s : u"no"_s,
                     grantsText(user.grants)});
    if (in.json)
        printJson(*answer);
    else if (rows.isEmpty())
        print(u"There are no users. "_s + adviceOnFirstUser(in));
    else
        print(table({u"USER"_s, u"ROLE"_s, u"PASSWORD"_s, u"GRANTS"_s}, rows));
    return ExitCode::Ok;
}

ExitCode removeUserCommand(const Invocation& in)
{
    const auto user = namedUser(in);
    if (!user)
        return fail(user.error(), in.json);
    if (!in.isSet(u"yes"_s) && !in.json)
        print(u"%1 (%2) will lose all access, with every token and certificate."_s.arg(user->user,
                                                                                       user->role.text()));
    if (const std::optional<ExitCode> declined = confirm(in))
        return *declined;
    const auto answer = awaitUserCall(in, removeUser, user->user);
    if (!answer)
        return fail(answer.error(), in.json);
    if (in.json)
        printJson(*answer);
    else
        print(u"removed "_s + user->user);
    return ExitCode::Ok;
}

} // namespace

QList<Command> userCommands()
{
    const QCommandLineOption role(u"role"_s, u"What the user may do."_s,
                                  u"none|reader|writer|operator|admin"_s);
    const QCommandLineOption file(u"password-file"_s,
                                  u"Read the password from this file; - is the standard input."_s, u"FILE"_s);
    const QCommandLineOption none(u"no-password"_s,
                                  u"The user signs in only with access tokens or a certificate."_s);
    return {
        {u"whoami"_s,
         {},
         0,
         u"Show as which user, with which role, the cluster knows you."_s,
         {},
         {},
         [](const Invocation& in) { return printUser(in, getJson(in, route::whoAmI)); }},
        {u"user add"_s,
         u"NAME"_s,
         1,
         u"Create a user."_s,
         u"A reader reads all keys and the state of the cluster. A writer also writes keys. An operator also "
         "repairs, backs up and reads logs. An admin also changes the ring, the users and the faults. A user "
         "with the "
         "role none may do only what \"ringctl grant add\" allows.\nAsks for the password, unless an option "
         "says "
         "otherwise. Create the first user with the certificate root.crt. Exit code 6 if the user exists."_s,
         {role, file, none},
         [](const Invocation& in) { return putUser(in, UserAct::Add); }},
        {u"user list"_s, {}, 0, u"List the users with their roles and grants."_s, {}, {}, listUsers},
        {u"user set"_s,
         u"NAME"_s,
         1,
         u"Change the role or the password of a user."_s,
         u"Exit code 3 if there is no such user."_s,
         {role, {u"ask-password"_s, u"Ask for a new password."_s}, file, none},
         [](const Invocation& in) { return putUser(in, UserAct::Set); }},
        {u"user password"_s,
         {},
         0,
         u"Change your own password."_s,
         u"Any user may do this. Takes the present password from $RINGCTL_PASSWORD or asks for it, then asks for the new one. Your access tokens stay valid. Exit code 8 if the present password is wrong."_s,
         {file},
         changePasswordCommand},
        {u"user remove"_s,
         u"NAME"_s,
         1,
         u"Remove a user."_s,
         u"Within seconds every node refuses the user's password, access tokens and certificates, also on "
         u"open "
         "connections. Exit code 3 if there is no such user."_s,
         {yesOption()},
         removeUserCommand}};
}

} // namespace ringmaster::ctl
