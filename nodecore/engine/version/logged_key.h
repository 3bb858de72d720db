// SPDX-License-Identifier: GPL-3.0-or-later
// How a log names a key.
#pragma once

#include <QString>

#include <algorithm>

namespace ringmaster {

// A log has more readers than the data, and the key of a login is its secret. So a key that is long enough to
// be one loses at least its second half.
inline QString loggedKey(QByteArrayView key)
{
    constexpr qsizetype shortestSecret = 16;
    constexpr qsizetype mostShown = 40;
    if (key.size() < shortestSecret)
        return QString::fromUtf8(key);
    return QString::fromUtf8(key.first(std::min(key.size() / 2, mostShown))) + u'…';
}

} // namespace ringmaster
