// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "nodecore/client/access/access_json.h"
#include "nodecore/protocol/rights.h"

namespace ringmaster {

// A role that this program does not know allows nothing.
inline AccessRights rightsOf(const ClientUser& user)
{
    AccessRights rights{.role = user.role.value().value_or(UserRole::None)};
    for (const ClientGrant& grant : user.grants)
        rights.grants.push_back({grant.prefix, grant.role.value().value_or(UserRole::None)});
    return rights;
}

} // namespace ringmaster
