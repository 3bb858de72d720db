// SPDX-License-Identifier: GPL-3.0-or-later
// The base of stores that wrap another store: forwards every call that the subclass does not override.
#pragma once

#include "nodecore/engine/storage/store.h"

namespace ringmaster {

class ForwardingStore : public Store {
public:
    // under must outlive this object.
    explicit ForwardingStore(Store& under)
        : m_under(under)
    {}

    [[nodiscard]] Result<std::optional<QByteArray>> durableObject(Slot slot, const Key& key) override
    {
        return m_under.durableObject(slot, key);
    }
    [[nodiscard]] Result<std::optional<QByteArray>> latestObject(Slot slot, const Key& key) override
    {
        return m_under.latestObject(slot, key);
    }
    void write(WriteBatch batch, WriteDone done) override
    {
        m_under.write(std::move(batch), std::move(done));
    }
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
    [[nodiscard]] Result<ObjectPage> scanPrefix(const PrefixScan& wanted) override
    {
        return m_under.scanPrefix(wanted);
    }
    bool writesBlindly(SideTable table) const override { return m_under.writesBlindly(table); }
    void finalizeFormat() override { m_under.finalizeFormat(); }
    quint64 hashOf(Slot slot, const Key& key, const QByteArray& bytes) override
    {
        return m_under.hashOf(slot, key, bytes);
    }
    void preload(Preload request) override { m_under.preload(std::move(request)); }
    bool isSlow() const override { return m_under.isSlow(); }
    bool isLoaded(const Rehearsal& reads) override { return m_under.isLoaded(reads); }
    SlotSummary slotSummary(Slot slot) const override { return m_under.slotSummary(slot); }
    int nextUsedSlot(int from) const override { return m_under.nextUsedSlot(from); }
    void forEachSlot(const std::function<void(Slot, const SlotSummary&)>& visit) const override
    {
        m_under.forEachSlot(visit);
    }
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
    [[nodiscard]] Result<SidePage> sidePage(SideTable table, const QByteArray& after, int max) override
    {
        return m_under.sidePage(table, after, max);
    }
    [[nodiscard]] Result<SidePage> sideRange(const SideRange& wanted) override
    {
        return m_under.sideRange(wanted);
    }
    StoreHealth health() const override { return m_under.health(); }
    bool isContinuation() const override { return m_under.isContinuation(); }
    bool holdsAllAcknowledged() const override { return m_under.holdsAllAcknowledged(); }
    bool hasLostWrites() const override { return m_under.hasLostWrites(); }
    bool wasStoppedCleanly() const override { return m_under.wasStoppedCleanly(); }

protected:
    Store& under() const { return m_under; }

private:
    Store& m_under;
};

} // namespace ringmaster
