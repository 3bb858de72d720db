// SPDX-License-Identifier: GPL-3.0-or-later
// The HTTP API of the Rails store: /node/read_key, /node/write_key and the rest below /node/.
#pragma once

#include "nodecore/server/api/dialects/dialect.h"

namespace ringmaster {

RouteFamily railsDialect(const DialectPorts& ports);

} // namespace ringmaster
