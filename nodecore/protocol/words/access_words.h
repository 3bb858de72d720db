// SPDX-License-Identifier: GPL-3.0-or-later
// Words of the API for users, grants and tokens.
#pragma once

#include "nodecore/protocol/words/field.h"
#include "nodecore/protocol/words/word.h"

namespace ringmaster {

// Each role includes the roles before it. The numbers are stored.
enum class UserRole : quint8 {
    None,     // only what the user's grants allow
    Reader,   // reads all keys and the state of the cluster
    Writer,   // writes all keys
    Operator, // starts repair, reads the log
    Admin,    // changes the ring, the users and the faults
};

template <>
inline constexpr auto wordsOf<UserRole> = std::to_array<Word<UserRole>>({
    {UserRole::None, QLatin1StringView("none")},
    {UserRole::Reader, QLatin1StringView("reader")},
    {UserRole::Writer, QLatin1StringView("writer")},
    {UserRole::Operator, QLatin1StringView("operator")},
    {UserRole::Admin, QLatin1StringView("admin")},
});

} // namespace ringmaster

namespace ringmaster::field {

inline constexpr QLatin1StringView disabled("disabled"); // in a 403: no role would be allowed
inline constexpr QLatin1StringView exists("exists");
inline constexpr QLatin1StringView expires("expires");
inline constexpr QLatin1StringView grants("grants");
inline constexpr QLatin1StringView hasPassword("has_password");
inline constexpr QLatin1StringView label("label");
inline constexpr QLatin1StringView password("password");
inline constexpr QLatin1StringView prefix("prefix");
inline constexpr QLatin1StringView token("token");
inline constexpr QLatin1StringView user("user");
inline constexpr QLatin1StringView users("users");

} // namespace ringmaster::field
