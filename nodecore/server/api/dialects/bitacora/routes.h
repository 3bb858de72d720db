// SPDX-License-Identifier: GPL-3.0-or-later
// The HTTP API of Bitacora. /health is the native one, whose statuses are the same.
//
//     GET    /rpc?key=K           {"key", "value", "timestamp", "source", "ttl", "uuid"}
//     POST   /rpc?key=K&value=V   replaces the value; the fields may also be a form in the body
//                                 optional: &ttl=SECONDS
//     DELETE /rpc?key=K
//     GET    /rpc/cluster?key=K   as GET /rpc, from the copy of the node that is asked
//
// Errors are {"message": "..."}.
#pragma once

#include "nodecore/server/api/dialects/dialect.h"

namespace ringmaster {

RouteFamily bitacoraDialect(const DialectPorts& ports);

} // namespace ringmaster
