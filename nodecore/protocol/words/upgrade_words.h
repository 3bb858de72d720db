// SPDX-License-Identifier: GPL-3.0-or-later
// The fields of the API for upgrades and restarts (resources/manual/clients/http-api.md).
#pragma once

#include "nodecore/protocol/words/field.h"

namespace ringmaster {

namespace field {

inline constexpr QLatin1StringView newestProtocol("newest_protocol");
inline constexpr QLatin1StringView oldestProtocol("oldest_protocol");
inline constexpr QLatin1StringView protocolInUse("protocol_in_use");

} // namespace field

} // namespace ringmaster
