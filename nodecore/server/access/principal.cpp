// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/access/principal.h"

namespace ringmaster {

namespace {

// The pointer owns nothing, so its copies count no references.
PrincipalPtr unowned(const Principal& principal)
{
    return {PrincipalPtr(), &principal};
}

} // namespace

std::optional<AccessRefusal> Principal::refusalOf(Permission permission) const
{
    if (permission == Permission::None || (!isStranger() && rights.permits(permission)))
        return std::nullopt;
    if (name.isEmpty())
        return AccessRefusal{ErrorWord::Unauthenticated,
                             QStringLiteral("This request needs credentials: a token, a user's name and "
                                            "password, or a client certificate.")};
    if (permission == Permission::ReadKeys || permission == Permission::WriteKeys)
        return AccessRefusal{
            ErrorWord::Forbidden,
            QStringLiteral(
                "%1 has no grant to %2 these keys. Without one, this request needs the role %3, but "
                "%1 has the role %4.")
                .arg(name, QLatin1StringView(permission == Permission::ReadKeys ? "read" : "write"),
                     textOf(leastRoleFor(permission)), textOf(rights.role))};
    return AccessRefusal{ErrorWord::Forbidden,
                         QStringLiteral("This request needs the role %1, but %2 has the role %3.")
                             .arg(textOf(leastRoleFor(permission)), name, textOf(rights.role))};
}

const PrincipalPtr& strangerPrincipal()
{
    static const Principal stranger;
    static const PrincipalPtr pointer = unowned(stranger);
    return pointer;
}

const PrincipalPtr& openPrincipal()
{
    static const Principal everybody{.rights = {UserRole::Admin}};
    static const PrincipalPtr pointer = unowned(everybody);
    return pointer;
}

} // namespace ringmaster
