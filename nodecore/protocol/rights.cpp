// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/protocol/rights.h"

#include <algorithm>
#include <map>

namespace ringmaster {

UserRole leastRoleFor(Permission permission)
{
    switch (permission) {
    case Permission::None:
    case Permission::Identified:
        return UserRole::None;
    case Permission::ReadKeys:
    case Permission::Read:
        return UserRole::Reader;
    case Permission::WriteKeys:
    case Permission::Write:
        return UserRole::Writer;
    case Permission::Operate:
        return UserRole::Operator;
    case Permission::Administer:
        break;
    }
    return UserRole::Admin;
}

bool AccessRights::permits(Permission permission) const
{
    const UserRole least = leastRoleFor(permission);
    if (role >= least)
        return true;
    const bool grantsCount = permission == Permission::ReadKeys || permission == Permission::WriteKeys;
    return grantsCount && std::any_of(grants.begin(), grants.end(),
                                      [least](const PrefixGrant& grant) { return grant.role >= least; });
}

UserRole AccessRights::roleFor(QByteArrayView key) const
{
    UserRole most = role;
    for (const PrefixGrant& grant : grants) {
        if (key.startsWith(grant.prefix))
            most = std::max(most, grant.role);
    }
    return most;
}

AccessRights lesserOf(const AccessRights& a, const AccessRights& b)
{
    std::map<QByteArray, UserRole> common;
    for (const AccessRights* rights : {&a, &b}) {
        for (const PrefixGrant& grant : rights->grants)
            common[grant.prefix] = std::min(a.roleFor(grant.prefix), b.roleFor(grant.prefix));
    }
    AccessRights lesser{std::min(a.role, b.role)};
    for (const auto& [prefix, role] : common) {
        if (role > lesser.role)
            lesser.grants.push_back({prefix, role});
    }
    return lesser;
}

} // namespace ringmaster
