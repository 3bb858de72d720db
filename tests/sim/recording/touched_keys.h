// SPDX-License-Identifier: GPL-3.0-or-later
// Tells which keys may have changed on one disk, so that a recorder need not read all keys after each event.
#pragma once

#include "nodecore/engine/storage/store.h"

#include <deque>
#include <map>
#include <set>

namespace ringmaster::sim {

class TouchedKeys {
public:
    // Call this for each batch that the store gets.
    void noteBatch(const WriteBatch& batch);
    // Returns the keys of the batches that have ended since the last call. Batches end in their order.
    // pending: the number of those that have not ended.
    std::set<Key> takeEnded(size_t pending);
    // All keys that the disk may ever have held; a crash can change any of them.
    const std::set<Key>& ever() const { return m_ever; }

private:
    std::deque<std::set<Key>> m_pending;
    std::map<QByteArray, Key> m_keysOfHints; // by the name of the hint; a removal has only the name
    std::set<Key> m_ever;
};

} // namespace ringmaster::sim
