// SPDX-License-Identifier: GPL-3.0-or-later
// The names of the earlier systems whose clients a node serves, as --dialects takes them.
#pragma once

#include <QStringList>

namespace ringmaster {

namespace dialect_name {
inline constexpr QLatin1StringView rails("rails");
inline constexpr QLatin1StringView express("express");
inline constexpr QLatin1StringView dropwizard("dropwizard");
inline constexpr QLatin1StringView flask("flask");
inline constexpr QLatin1StringView bitacora("bitacora");
} // namespace dialect_name

inline QStringList dialectNames()
{
    return {dialect_name::rails, dialect_name::express, dialect_name::dropwizard, dialect_name::flask,
            dialect_name::bitacora};
}

} // namespace ringmaster
