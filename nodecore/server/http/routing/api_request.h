// SPDX-License-Identifier: GPL-3.0-or-later
// A request as its handler gets it: everything that the route declares has been decoded and checked.
#pragma once

#include "nodecore/engine/request/client_request.h"
#include "nodecore/server/access/principal.h"
#include "nodecore/server/http/request.h"
#include "nodecore/server/http/routing/parameters.h"
#include "nodecore/server/http/routing/path_pattern.h"

namespace ringmaster {

struct ApiRequest {
    HttpRequest& http;                            // its views are valid until the handler returns
    PrincipalPtr principal = strangerPrincipal(); // never null
    CorrelationId correlation = {};               // sent by the client, or created for this request
    Duration timeout = defaultRequestTimeout;     // time left for the request
    Parameters parameters = {};
    Key key = Key::placeholder(); // if the path contains {key}
    PathValues path = {};         // all parameters of the path, in order
    bool wantsText = false;       // the client prefers plain text to JSON, and the route supports it
};

} // namespace ringmaster
