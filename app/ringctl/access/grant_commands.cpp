// SPDX-License-Identifier: GPL-3.0-or-later
// grant add, remove.
#include "app/ringctl/access/account_calls.h"
#include "app/ringctl/parts/output.h"

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

ExitCode sendGrant(const Invocation& in, std::optional<UserRole> role)
{
    const GrantRequest request{
        .user = in.arguments.first(), .prefix = in.arguments.at(1).toUtf8(), .role = role};
    return printUser(in, awaitUserCall(in, storeGrant, request));
}

ExitCode addGrant(const Invocation& in)
{
    const Result<UserRole> role = roleOption(in, UserRole::Reader, UserRole::Writer);
    return role ? sendGrant(in, *role) : fail(role.error(), in.json);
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
         [](const Invocation& in) { return sendGrant(in, std::nullopt); }}};
}

} // namespace ringmaster::ctl
