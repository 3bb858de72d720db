// SPDX-License-Identifier: GPL-3.0-or-later
// A Store that wraps another one, and knows when each tombstone is old enough to be reaped. Its memory is the
// same for any number of tombstones, and it writes nothing to the disk.
//
// Tombstones that were minted at about the same time form a cohort. A cohort remembers when its latest
// tombstone was stored here, by the monotonic clock. The minting time only chooses the cohort, so a wrong
// wall clock can prolong a wait and never shortens one. What the store held at the start counts as stored
// then.
//
// Tombstones wait for minutes, and would use up the reserve of a full disk, which then could not even reap
// them. So while that reserve is low, a batch with a tombstone for a key that the store lacks is refused.
#pragma once

#include "nodecore/base/env/clock.h"
#include "nodecore/engine/storage/forwarding_store.h"

#include <vector>

namespace ringmaster {

class TombstoneAges final : public ForwardingStore {
public:
    // Every object must be written through this store. wait: ReapRules::after.
    TombstoneAges(Store& store, const Clock& clock, Duration wait);

    void write(WriteBatch batch, WriteDone done) override;

    // Returns a time by which this node has held the stored set for the whole wait.
    MonoTime dueTime(const Key& key, QByteArrayView set) const;
    // No tombstone that is stored from now on is due before this time.
    MonoTime dueTimeOfNext() const { return m_clock.now() + m_wait; }
    // Number of tombstones that were written since the start.
    quint64 arrivals() const { return m_arrivals; }

private:
    size_t cohortOf(const Key& key, QByteArrayView set) const;

    const Clock& m_clock;
    Duration m_wait;
    quint64 m_cohortMs;                 // the span of minting times that share a cohort
    std::vector<MonoTime> m_lastStored; // by cohort, used in a circle
    quint64 m_arrivals = 0;
};

} // namespace ringmaster
