// SPDX-License-Identifier: GPL-3.0-or-later
// The promises of one voter, and the clock from which its node draws ballots.
//
// Promising more than was asked is always safe. So only a ceiling above all promises is stored, well ahead of
// them, and a prepare rarely waits for the disk. After a restart the ceiling is the promise for every key.
// The same floor covers keys that have left the memory or were reaped, so their numbers keep rising.
#pragma once

#include "nodecore/engine/storage/store.h"
#include "nodecore/engine/strict/recent_map.h"
#include "nodecore/engine/version/strict_prefixes.h"
#include "nodecore/engine/wire/strict_messages.h"

#include <algorithm>

namespace ringmaster::strict {

class Promises {
public:
    explicit Promises(Store& store)
        : m_store(store)
    {}

    // Returns false if the stored ceiling is damaged.
    [[nodiscard]] bool load();

    quint64 highest() const { return m_highest; }
    void observe(quint64 number) { m_highest = std::max(m_highest, number); }
    // Returns numbers above all that this node has seen.
    wire::BallotRange draw(quint64 count);

    quint64 promised(const Key& key) const;
    void promise(const Key& key, quint64 number);
    void promiseForAllKeys(quint64 number);
    // Calls done, usually at once, when no restart can break a promise up to this number.
    void whenDurable(quint64 number, Store::WriteDone done);
    // Raises the stored ceiling if the next promises would have to wait for that.
    void stayAhead();

private:
    void storeCeiling(Store::WriteDone done);

    Store& m_store;
    RecentMap<quint64, 16'384> m_ofKeys; // keys with the same hash share a promise
    quint64 m_floor = absentVersion;
    quint64 m_highest = absentVersion;
    quint64 m_ceiling = 0;
    quint64 m_durableCeiling = 0;
};

} // namespace ringmaster::strict
