// SPDX-License-Identifier: GPL-3.0-or-later
// Whether this client can inject faults into a node.
#pragma once

#include "nodecore/client/node_client.h"

namespace ringmaster {

enum class Injection {
    Unknown, // the node has not answered
    Enabled,
    Disabled,  // the node runs without --enable-fault-injection
    Forbidden, // the client is no admin, so the node does not tell
};

// answer: of a request to /api/v1/faults.
Injection injectionIn(const ClientResult<QJsonObject>& answer);

// Returns true if asking again is useless until the node or the client's role changes.
constexpr bool isRefused(Injection injection)
{
    return injection == Injection::Disabled || injection == Injection::Forbidden;
}

} // namespace ringmaster
