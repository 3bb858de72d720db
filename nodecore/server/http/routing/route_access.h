// SPDX-License-Identifier: GPL-3.0-or-later
// What the router does for every route alike: it checks the client's permission, and writes the audit log.
#pragma once

#include "nodecore/server/http/routing/route.h"

namespace ringmaster {

const PrincipalPtr& principalOf(const HttpRequest& request); // never null

// Returns why the client may not send this request, and audits the refusal of a user. route: null for an
// unknown path or method; a stranger gets the same answer for those as for a route.
std::optional<HttpRefusal> refusalOfClient(const HttpRequest& request, const Route* route,
                                           const CorrelationId& correlation);

bool isAudited(const Route& route, const Principal& client);
// Records the request before its handler runs, so a client cannot avoid the line by hanging up. Returns the
// function that records the answer. REQUIRES: isAudited().
std::function<void(int status)> auditRequest(const Route& route, const ApiRequest& request);

} // namespace ringmaster
