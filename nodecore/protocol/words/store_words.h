// SPDX-License-Identifier: GPL-3.0-or-later
// The fields of the routes about a node's own store (resources/manual/clients/http-api.md).
#pragma once

#include "nodecore/engine/wire/store_condition.h"

#include <QString>

namespace ringmaster::store_word {

inline constexpr QLatin1StringView clusterId("cluster_id");
inline constexpr QLatin1StringView condition("condition");
inline constexpr QLatin1StringView lostSlots("lost_slots");
inline constexpr QLatin1StringView awaitsAcceptance("awaits_acceptance");
inline constexpr QLatin1StringView outdated("outdated");
inline constexpr QLatin1StringView setAside("set_aside");
inline constexpr QLatin1StringView folder("folder");
inline constexpr QLatin1StringView folderPath("path");
inline constexpr QLatin1StringView bytes("bytes");
inline constexpr QLatin1StringView merge("merge");
inline constexpr QLatin1StringView running("running");
inline constexpr QLatin1StringView merged("merged");
inline constexpr QLatin1StringView skipped("skipped");
inline constexpr QLatin1StringView firstSkipped("first_skipped");
inline constexpr QLatin1StringView problem("problem");

constexpr QLatin1StringView wordOf(StoreCondition value)
{
    switch (value) {
    case StoreCondition::Complete:
        return QLatin1StringView("complete");
    case StoreCondition::Unverified:
        return QLatin1StringView("unverified");
    case StoreCondition::Older:
        return QLatin1StringView("older");
    case StoreCondition::Emptied:
        return QLatin1StringView("emptied");
    }
    return {};
}

} // namespace ringmaster::store_word
