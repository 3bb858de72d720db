// SPDX-License-Identifier: GPL-3.0-or-later
// The fields in which a member lists its former actors (resources/manual/clients/http-api.md).
#pragma once

#include <QString>

namespace ringmaster::actor_word {

inline constexpr QLatin1StringView formerActors("former_actors");
inline constexpr QLatin1StringView forgottenActors("forgotten_actors");

} // namespace ringmaster::actor_word
