// SPDX-License-Identifier: GPL-3.0-or-later
// The API of the Express store: /v1/{key} with a clock, and what its nodes asked each other. See
// resources/manual/clients/older-systems.md.
#pragma once

#include "nodecore/server/api/dialects/dialect.h"

namespace ringmaster {

RouteFamily expressDialect(const DialectPorts& ports);

} // namespace ringmaster
