// SPDX-License-Identifier: GPL-3.0-or-later
// /openapi.json. Paths, methods, query parameters with their limits, and roles come from the table of routes.
// resources/api/descriptions.json adds what the table does not know: words, bodies and answers.
#pragma once

#include "nodecore/server/http/routing/router.h"

namespace ringmaster {

// The router must outlive the route.
Route openApiRoute(const Router& router);

} // namespace ringmaster
