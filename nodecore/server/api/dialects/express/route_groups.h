// SPDX-License-Identifier: GPL-3.0-or-later
// The two groups of routes that make up the Express dialect.
#pragma once

#include "nodecore/server/api/dialects/dialect.h"

#include <vector>

namespace ringmaster::express {

std::vector<Route> keyRoutes(const DialectPorts& ports);     // /v1/{key}
std::vector<Route> clusterRoutes(const DialectPorts& ports); // /v1/check, /v1/ping and /v1/ring/add

} // namespace ringmaster::express
