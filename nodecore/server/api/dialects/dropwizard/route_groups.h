// SPDX-License-Identifier: GPL-3.0-or-later
// The two groups of routes that make up the Dropwizard dialect.
#pragma once

#include "nodecore/server/api/dialects/dialect.h"

#include <vector>

namespace ringmaster::dropwizard {

std::vector<Route> storageRoutes(const DialectPorts& ports);
// /ping, /check_connectivity and /internal/...
std::vector<Route> operatorRoutes(const DialectPorts& ports);

// {"code": 400, "message": "..."}, as Dropwizard writes errors.
HttpAnswer errorAnswer(const HttpRefusal& error);

} // namespace ringmaster::dropwizard
