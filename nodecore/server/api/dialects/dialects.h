// SPDX-License-Identifier: GPL-3.0-or-later
// The table of all dialects.
#pragma once

#include "nodecore/protocol/words/dialect_names.h"
#include "nodecore/server/api/dialects/dialect.h"

#include <QLatin1StringView>

#include <span>

namespace ringmaster {

struct Dialect {
    QLatin1StringView name; // for people and for --dialects
    RouteFamily (*routes)(const DialectPorts& ports);
};

// In the order in which they are added to a router: where two dialects serve the same request, the first one
// answers. A dialect with several families of routes has several rows.
std::span<const Dialect> allDialects();

} // namespace ringmaster
