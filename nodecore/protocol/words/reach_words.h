// SPDX-License-Identifier: GPL-3.0-or-later
// The parameters and JSON fields that say which keys cannot be read, written or listed.
#pragma once

#include <QLatin1StringView>

namespace ringmaster::reach_word {

// Of a listing.
inline constexpr QLatin1StringView partial("partial");
inline constexpr QLatin1StringView gaps("gaps");
inline constexpr QLatin1StringView first("first");
inline constexpr QLatin1StringView last("last");

// Of the status, and of a supposed loss.
inline constexpr QLatin1StringView unlistableSlots("unlistable_slots");
inline constexpr QLatin1StringView strictKeysUnreadableSlots("strict_keys_unreadable_slots");
inline constexpr QLatin1StringView strictKeysUnwritableSlots("strict_keys_unwritable_slots");
inline constexpr QLatin1StringView stops("stops");

} // namespace ringmaster::reach_word
