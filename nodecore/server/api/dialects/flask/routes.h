// SPDX-License-Identifier: GPL-3.0-or-later
// The HTTP API of the Flask store: form fields in, plain text out, errors included.
//
//     POST /route                        key, val: replaces the value
//     GET  /route?key=K                  the value, or N/A
//     GET  /route_test?key=K             the HTTP address of the first node that holds the key
//     GET  /fetch_keys                   [[key, value], ...]: what the node that is asked holds
//     GET  /hash_ring                    {"ring": {"3000": "ip:port"}, "_sorted_keys": [3000]}
//     POST /hash_ring                    data: the whole ring; see ring_request.h
//     GET  /add_node/POSITION/ip:port    a standby joins the ring
//     GET  /remove_node/ip:port          a node leaves the ring and keeps running
//     GET  /clear_cache                  empties the node that is asked, if it was started so
#pragma once

#include "nodecore/server/api/dialects/dialect.h"

namespace ringmaster {

// On the node's thread, like the routes themselves.
RouteFamily flaskDialect(const DialectPorts& ports);

} // namespace ringmaster
