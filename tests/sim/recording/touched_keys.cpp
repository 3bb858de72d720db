// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/recording/touched_keys.h"

#include "nodecore/engine/storage/hint_store.h"

namespace ringmaster::sim {

void TouchedKeys::noteBatch(const WriteBatch& batch)
{
    std::set<Key>& keys = m_pending.emplace_back();
    for (const WriteBatch::ObjectChange& change : batch.objects)
        keys.insert(change.key);
    for (const WriteBatch::SideChange& change : batch.side) {
        if (change.table != SideTable::Hints)
            continue;
        if (change.bytes) {
            if (const Result<HintStore::Hint> hint = HintStore::decode({change.name, *change.bytes}))
                m_keysOfHints.insert_or_assign(change.name, hint->key);
        }
        if (const auto known = m_keysOfHints.find(change.name); known != m_keysOfHints.end())
            keys.insert(known->second);
    }
    m_ever.insert(keys.begin(), keys.end());
}

std::set<Key> TouchedKeys::takeEnded(size_t pending)
{
    std::set<Key> keys;
    for (; m_pending.size() > pending; m_pending.pop_front())
        keys.merge(m_pending.front());
    return keys;
}

} // namespace ringmaster::sim
