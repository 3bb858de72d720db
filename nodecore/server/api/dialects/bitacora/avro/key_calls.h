// SPDX-License-Identifier: GPL-3.0-or-later
// Carries out calls with the services that the HTTP dialect of Bitacora uses.
#pragma once

#include "nodecore/server/access/client_keys.h"
#include "nodecore/server/api/dialects/bitacora/avro/call.h"

#include <functional>

namespace ringmaster {

// Calls done once, now or later, with the bytes of the answer.
void carryOut(const ClientKeys& keys, const AvroCall& call,
              std::function<void(const QByteArray& answer)> done);

} // namespace ringmaster
