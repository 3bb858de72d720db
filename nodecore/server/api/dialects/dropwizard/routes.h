// SPDX-License-Identifier: GPL-3.0-or-later
// The API of the Dropwizard store: /storage with keys and values in base64, and a few paths for operators.
// See resources/manual/clients/older-systems.md.
#pragma once

#include "nodecore/server/api/dialects/dialect.h"

namespace ringmaster {

RouteFamily dropwizardDialect(const DialectPorts& ports);

} // namespace ringmaster
