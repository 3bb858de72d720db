// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the bodies of the routes for users and tokens. Strict; an error is Malformed and never repeats a
// password.
#pragma once

#include "nodecore/base/result.h"
#include "nodecore/protocol/rights.h"

#include <chrono>

namespace ringmaster {

// {"role": "writer", "password": "...", "exists": false}
struct UserBody {
    std::optional<UserRole> role;
    std::optional<QByteArray> password; // empty: the user is to have none
    std::optional<bool> exists;         // as in UserEdit
};
[[nodiscard]] Result<UserBody> parseUserBody(const QByteArray& json);

// {"present_password": "...", "password": "..."}; neither is empty
struct PasswordBody {
    QByteArray present;
    QByteArray password;
};
[[nodiscard]] Result<PasswordBody> parsePasswordBody(const QByteArray& json);

// {"grants": [{"prefix": "cart/", "role": "writer"}]}
[[nodiscard]] Result<std::vector<PrefixGrant>> parseGrantsBody(const QByteArray& json);

// {"role": "writer"}
[[nodiscard]] Result<UserRole> parseGrantBody(const QByteArray& json);

// {"user": "alice", "ttl_s": 3600, "label": "ci"}
struct TokenBody {
    static constexpr std::chrono::seconds longestLife = std::chrono::days(3660);

    std::optional<QString> user;
    std::chrono::seconds life{0};
    QString label;
};
[[nodiscard]] Result<TokenBody> parseTokenBody(const QByteArray& json);

} // namespace ringmaster
