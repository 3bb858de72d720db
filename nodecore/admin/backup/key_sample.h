// SPDX-License-Identifier: GPL-3.0-or-later
// Counts keys, and keeps some of them for a report. A plain value.
#pragma once

#include <QByteArrayList>

#include <algorithm>

namespace ringmaster {

struct KeySample {
    static constexpr qsizetype mostListed = 20;
    qint64 count = 0;
    QByteArrayList first; // the smallest keys, ascending

    void add(const QByteArray& key)
    {
        ++count;
        if (first.size() == mostListed && first.last() < key)
            return;
        first.insert(std::ranges::lower_bound(first, key) - first.begin(), key);
        if (first.size() > mostListed)
            first.removeLast();
    }
};

} // namespace ringmaster
