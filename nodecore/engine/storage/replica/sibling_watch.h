// SPDX-License-Identifier: GPL-3.0-or-later
// Counts the keys that gather many siblings.
#pragma once

#include "nodecore/base/key.h"

#include <algorithm>
#include <functional>

namespace ringmaster {

struct SiblingWatch {
    static constexpr size_t warnedOf = 25;

    quint64 keysAbove = 0; // number of times that a key exceeded warnedOf
    quint64 most = 0;      // largest number of siblings of one key since the start
    std::function<void(const Key&, size_t siblings)> onMany = {};

    void note(const Key& key, size_t before, size_t after)
    {
        most = std::max<quint64>(most, after);
        if (before > warnedOf || after <= warnedOf)
            return;
        ++keysAbove;
        if (onMany)
            onMany(key, after);
    }
};

} // namespace ringmaster
