// SPDX-License-Identifier: GPL-3.0-or-later
// The field of PUT /api/v1/whoami that no other request has (resources/manual/clients/http-api.md).
#pragma once

#include <QLatin1StringView>

namespace ringmaster::field {

inline constexpr QLatin1StringView presentPassword("present_password");

} // namespace ringmaster::field
