// SPDX-License-Identifier: GPL-3.0-or-later
// The routes that update a counter, a set or a map. engine/version/crdt/json.h has their bodies.
#pragma once

#include "nodecore/engine/version/crdt/value.h"

#include <array>

namespace ringmaster::crdt_word {

constexpr QLatin1StringView routeOf(crdt::Type type)
{
    constexpr std::array routes{"/api/v1/counter/{key}", "/api/v1/set/{key}", "/api/v1/map/{key}"};
    return QLatin1StringView(routes.at(static_cast<size_t>(type)));
}

// In the answer to an update with one increment: its result on the coordinator.
inline constexpr QLatin1StringView sum("sum");

} // namespace ringmaster::crdt_word
