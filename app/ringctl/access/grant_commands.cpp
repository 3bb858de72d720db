// SPDX-License-Identifier: GPL-3.0-or-later
// grant add, remove.
#include "app/ringctl/access/account_calls.h"
#include "app/ringctl/parts/output.h"

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

// The cluster changes the one grant, so that commands which run at the same time lose none.
ExitCode sendToGrant(const Invocation& in, const QByteArray& method, const QJsonObject& body)
{
    const QString prefix = QString::fromLatin1(pathSegment(in.arguments.at(1).toUtf8()));
    return printUser(in, sendToUser(in, method, body, u"/grants/"_s + prefix));
}

ExitCode addGrant(const Invocation& in)
{
    const Result<UserRole> role = roleOption(in, UserRole::Reader, UserRole::Writer);
    return role ? sendToGrant(in, "PUT", {{field::role, textOf(*role)}}) : fail(role.error(), in.json);
}

} // namespace

QList<Command> grantCommands()
{
    return {
        {u"grant add"_s,
         u"USER PREFIX"_s,
         2,
         u"Let a user read or write the keys with a prefix."_s,
         u"A grant adds to the user's role and never takes anything away. It replaces the user's grant for "
         "the same prefix."_s,
         {{u"role"_s, u"What the user may do with these keys."_s, u"reader|writer"_s}},
         addGrant},
        {u"grant remove"_s,
         u"USER PREFIX"_s,
         2,
         u"Take a grant away."_s,
         u"Exit code 3 if the user has no grant for exactly this prefix."_s,
         {},
         [](const Invocation& in) { return sendToGrant(in, "DELETE", {}); }}};
}

} // namespace ringmaster::ctl
