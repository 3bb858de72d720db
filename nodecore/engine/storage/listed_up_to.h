// SPDX-License-Identifier: GPL-3.0-or-later
// The order of keys in listings, and how far a listing has come.
#pragma once

#include "nodecore/base/key.h"
#include "nodecore/base/types.h"

#include <optional>

namespace ringmaster {

// Listings are ordered by slot, then by key. Item: any struct with a slot and a key.
template <class Item>
bool isListedBefore(const Item& a, const Item& b)
{
    return a.slot != b.slot ? a.slot < b.slot : a.key < b.key;
}

// A listing contains everything before this point.
struct ListedUpTo {
    int slot = 0;             // slotCount: the listing is complete
    std::optional<Key> after; // the last key listed in that slot; nullopt: none

    template <class Item>
    bool covers(const Item& item) const
    {
        return item.slot.value < slot || (item.slot.value == slot && after && item.key <= *after);
    }
    friend bool operator==(const ListedUpTo&, const ListedUpTo&) = default;
    friend bool operator<(const ListedUpTo& a, const ListedUpTo& b)
    {
        return a.slot != b.slot ? a.slot < b.slot : a.after < b.after;
    }
};

} // namespace ringmaster
