// SPDX-License-Identifier: GPL-3.0-or-later
// A Store that wraps another one and can make its disk slow or full.
//
// Slow: callbacks are delayed, in order, after the wrapped store has run them; so acknowledgements are late,
// never early. Full: batches that store a value are refused with ReadOnly, in order, and not stored, as on a
// full disk. Reads and deletes continue.
//
// The owner calls timePassed() at nextDue(), which changes whenever the wrapped store runs a callback. The
// wrapped store must not run callbacks after this object is destroyed.
#pragma once

#include "nodecore/env/clock.h"
#include "nodecore/storage/store.h"

#include <deque>

namespace ringmaster {

struct DiskFault {
    Duration slow{0};
    bool full = false;
    friend bool operator==(const DiskFault&, const DiskFault&) = default;
};

class FaultyStore final : public Store {
public:
    // Both references must outlive this object.
    FaultyStore(Store& under, const Clock& clock);

    // Callbacks that are already delayed run no later than the new fault allows.
    void setFault(const DiskFault& fault);
    const DiskFault& fault() const { return m_fault; }

    void timePassed();
    std::optional<MonoTime> nextDue() const;

    [[nodiscard]] Result<std::optional<QByteArray>> durableObject(Slot slot, const Key& key) override
    {
        return m_under.durableObject(slot, key);
    }
    [[nodiscard]] Result<std::optional<QByteArray>> latestObject(Slot slot, const Key& key) override
    {
        return m_under.latestObject(slot, key);
    }
    void write(WriteBatch batch, WriteDone done) override;
    [[nodiscard]] Result<ObjectPage> scan(const ObjectCursor& from, Slot last, int maxRecords,
                                          qsizetype maxBytes) override
    {
        return m_under.scan(from, last, maxRecords, maxBytes);
    }
    [[nodiscard]] Result<ObjectPage> scanDisk(const ObjectCursor& from, Slot last, int maxRecords,
                                              qsizetype maxBytes) override
    {
        return m_under.scanDisk(from, last, maxRecords, maxBytes);
    }
    SlotSummary slotSummary(Slot slot) const override { return m_under.slotSummary(slot); }
    int nextUsedSlot(int from) const override { return m_under.nextUsedSlot(from); }
    SlotSummary totals() const override { return m_under.totals(); }
    [[nodiscard]] Result<std::optional<QByteArray>> side(SideTable table, const QByteArray& name) override
    {
        return m_under.side(table, name);
    }
    [[nodiscard]] Result<std::vector<SideEntry>> sideScan(SideTable table, const QByteArray& after,
                                                          int max) override
    {
        return m_under.sideScan(table, after, max);
    }
    StoreHealth health() const override;
    bool isContinuation() const override { return m_under.isContinuation(); }
    void forEachSlot(const std::function<void(Slot, const SlotSummary&)>& visit) const override
    {
        m_under.forEachSlot(visit);
    }
    bool holdsAllAcknowledged() const override { return m_under.holdsAllAcknowledged(); }
    bool wasStoppedCleanly() const override { return m_under.wasStoppedCleanly(); }

private:
    struct Held {
        MonoTime due;
        WriteDone done;
        Result<void> outcome;
    };

    void finish(WriteDone done, Result<void> outcome);

    Store& m_under;
    const Clock& m_clock;
    DiskFault m_fault;
    std::deque<Held> m_held; // sorted by due time
    qsizetype m_watched = 0; // running writes whose callbacks pass through this object
};

} // namespace ringmaster
