// SPDX-License-Identifier: GPL-3.0-or-later
// The keys in which a cluster keeps its own records, such as users. They are replicated and repaired like any
// other key, but clients can neither name nor list them.
#pragma once

#include <QByteArrayView>

namespace ringmaster {

// No text begins like this, because 0xFF does not occur in UTF-8.
inline constexpr QByteArrayView reservedKeyPrefix = "\xFF"
                                                    "ringmaster/";
// The only reserved key so far. Its value has all users and tokens, and is never deleted.
inline constexpr QByteArrayView usersKeyBytes = "\xFF"
                                                "ringmaster/users";

inline bool isReservedKey(QByteArrayView key)
{
    return key.startsWith(reservedKeyPrefix);
}

} // namespace ringmaster
