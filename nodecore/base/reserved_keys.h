// SPDX-License-Identifier: GPL-3.0-or-later
// The keys in which a cluster keeps its own records, such as users. They are replicated and repaired like any
// other key, but clients can neither name nor list them.
#pragma once

#include <QByteArrayView>

#include <array>

namespace ringmaster {

// No text begins like this, because 0xFF does not occur in UTF-8.
inline constexpr QByteArrayView reservedKeyPrefix = "\xFF"
                                                    "ringmaster/";
// Its value has all users and tokens.
inline constexpr QByteArrayView usersKeyBytes = "\xFF"
                                                "ringmaster/users";
// Its value says where alerts go.
inline constexpr QByteArrayView alertsKeyBytes = "\xFF"
                                                 "ringmaster/alerts";
// None of them is ever deleted.
inline constexpr std::array allReservedKeys{usersKeyBytes, alertsKeyBytes};

inline bool isReservedKey(QByteArrayView key)
{
    return key.startsWith(reservedKeyPrefix);
}

} // namespace ringmaster
