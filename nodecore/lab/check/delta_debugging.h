// SPDX-License-Identifier: GPL-3.0-or-later
// Shrinks a failing input: ddmin, from Zeller and Hildebrandt, "Simplifying and Isolating Failure-Inducing
// Input", 2002. Only complements are tried, which keeps the result 1-minimal.
#pragma once

#include <algorithm>
#include <vector>

namespace ringmaster::check {

// Returns a subsequence for which stillFails() is true, and false without any one of its items.
// REQUIRES: stillFails(items).
template <class Item, class Predicate>
std::vector<Item> minimized(std::vector<Item> items, Predicate stillFails)
{
    size_t chunk = std::max<size_t>(1, items.size() / 2);
    for (;;) {
        const size_t before = items.size();
        for (size_t first = 0; first < items.size();) {
            std::vector<Item> rest = items;
            rest.erase(rest.begin() + static_cast<ptrdiff_t>(first),
                       rest.begin() + static_cast<ptrdiff_t>(std::min(first + chunk, items.size())));
            if (stillFails(rest))
                items = std::move(rest);
            else
                first += chunk;
        }
        if (chunk == 1 && items.size() == before)
            return items;
        chunk = std::max<size_t>(1, chunk / 2);
    }
}

} // namespace ringmaster::check
