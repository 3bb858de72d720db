// SPDX-License-Identifier: GPL-3.0-or-later
// A Store in memory, for tests and the simulator. Its owner decides when a batch becomes durable and when the
// machine crashes, so runs are deterministic.
//
// Callbacks run inside commitPending(), becomeReadOnly() and fail(), with Commit::AtOnce inside write(). A
// callback may write again.
//
// A relaxed store acknowledges batches before they are on the disk. A batch is then durable in the sense of
// Store at its commit and survives a killed process, but losePower() may remove the last batches since the
// last sync. A batch that stores an actor syncs itself and all earlier ones.
#pragma once

#include "nodecore/engine/storage/store.h"

#include <bitset>
#include <deque>
#include <map>

namespace ringmaster {

class MemoryStore final : public Store {
public:
    enum class Commit {
        WhenTold, // when commitPending() is called
        AtOnce,   // each write is durable, and its callback has run, when write() returns
    };

    explicit MemoryStore(Commit commit = Commit::WhenTold);

    [[nodiscard]] Result<std::optional<QByteArray>> durableObject(Slot slot, const Key& key) override;
    [[nodiscard]] Result<std::optional<QByteArray>> latestObject(Slot slot, const Key& key) override;
    void write(WriteBatch batch, WriteDone done) override;
    [[nodiscard]] Result<ObjectPage> scan(const ObjectCursor& from, Slot last, int maxRecords,
                                          qsizetype maxBytes) override;
    SlotSummary slotSummary(Slot slot) const override;
    int nextUsedSlot(int from) const override;
    void forEachSlot(const std::function<void(Slot, const SlotSummary&)>& visit) const override;
    SlotSummary totals() const override { return m_totals; }
    [[nodiscard]] Result<std::optional<QByteArray>> side(SideTable table, const QByteArray& name) override;
    [[nodiscard]] Result<std::vector<SideEntry>> sideScan(SideTable table, const QByteArray& after,
                                                          int max) override;
    [[nodiscard]] Result<SidePage> sideRange(const SideRange& wanted) override;
    StoreHealth health() const override { return m_health; }
    bool isContinuation() const override { return m_continuation; }
    bool holdsAllAcknowledged() const override { return m_holdsAll; }
    bool wasStoppedCleanly() const override { return m_stoppedCleanly; }

    // Returns all durable entries, sorted by name.
    std::vector<SideEntry> durableSide(SideTable table) const;
    // Number of batches that are neither durable nor refused yet.
    size_t pending() const { return m_pending.size(); }
    // Makes the oldest pending batches durable, at most `most` of those that were pending at the call, and
    // runs their callbacks. Batches written while the store accepted no writes are refused in order.
    void commitPending(size_t most = SIZE_MAX);

    // Simulates a killed process. Batches that were not durable are lost and their callbacks never run; the
    // store is opened again in good health. If the crash interrupts a commit, the `survivors` oldest pending
    // batches are durable although no callback has run.
    void crash(size_t survivors = 0);
    // Sets the durability for the next opening; call crash() or reopen() after it.
    void setRelaxed(bool relaxed) { m_relaxed = relaxed; }
    bool isRelaxed() const { return m_relaxed; }
    // For a relaxed store: number of acknowledged batches that are not on the disk yet.
    size_t unsynced() const { return m_unsynced.size(); }
    // Writes all committed batches to the disk, as the operating system does after a while.
    void sync() { m_unsynced.clear(); }
    // Simulates a power failure: like crash(), and of the unsynced batches only the unsyncedLeft oldest ones
    // remain.
    void losePower(size_t unsyncedLeft = 0);
    // Simulates a clean stop and start: pending batches become durable, but their callbacks never run.
    void reopen();
    // Opens the store with the durable content of backup, as if its files had been copied back.
    void restore(const MemoryStore& backup);
    // Opens the store with the durable content of `earlier`, a previous copy of this store, as if the whole
    // machine had been restored. The store then considers itself a continuation. If it was open when the copy
    // was made, it knows that the machine went down; with isSeen = false it does not even notice that.
    void rollBack(const MemoryStore& earlier, bool isSeen = true);

    // Simulated failures: pending batches are refused at once, later ones in order.
    void becomeReadOnly(const QString& reason);
    // survivors: number of the oldest pending batches that are on the disk after all when the store is opened
    // again. A failed sync does not tell.
    void fail(const QString& reason, size_t survivors = 0);
    // Inverts one bit of the record's durable bytes and changes nothing else. `bit` counts from the lowest
    // bit of the first byte and wraps around. Returns false if there is no such record, or if a write of it
    // is pending, because that write would replace the damaged bytes without correcting the slot's hash.
    bool flipBit(Slot slot, const Key& key, quint64 bit);
    bool flipBit(SideTable table, const QByteArray& name, quint64 bit);
    // Makes the slot's summary inconsistent with its objects.
    void damageSummary(Slot slot);
    // The disk has room again. Has no effect after fail(), which only crash() ends.
    void recover();

private:
    struct Place {
        Slot slot;
        Key key;
    };
    // Also compares with a slot, to find its first object.
    struct ByPlace {
        using is_transparent = void;
        bool operator()(const Place& a, const Place& b) const
        {
            return a.slot != b.slot ? a.slot < b.slot : a.key < b.key;
        }
        bool operator()(const Place& a, Slot b) const { return a.slot < b; }
    };
    struct Object {
        QByteArray bytes;
        bool live = false;
    };
    struct Content {
        std::map<Place, Object, ByPlace> objects;
        std::map<std::pair<SideTable, QByteArray>, QByteArray> side; // by table and name
    };
    struct Pending {
        WriteBatch batch;
        WriteDone done;
        std::optional<Error> refusal;
    };

    static void apply(const WriteBatch& batch, Content& to);
    static Result<std::optional<QByteArray>> objectIn(const Content& content, Slot slot, const Key& key);
    void makeDurable(const WriteBatch& batch);
    void applyDurably(const WriteBatch& batch);
    // Returns a batch that restores the durable content which this batch is about to change.
    WriteBatch inverseOf(const WriteBatch& batch) const;
    void machineWentDown() { m_mayHaveGap |= m_isOpen; }
    void reopened();
    void addToSummary(const Place& place, const Object& object, int sign);
    void addToSummary(const Place& place, bool live, quint64 hash, int sign);
    quint64 hashOfDamaged(const Place& place) const;
    bool isPending(Slot slot, const Key& key) const;
    void refusePending(StoreHealth::State state, ErrorCode code, const QString& reason);

    Commit m_commit;
    Content m_durable;
    Content m_latest;
    std::deque<Pending> m_pending;
    std::vector<WriteBatch> m_survivors; // of a failed sync, until crash()
    std::map<Slot, SlotSummary> m_slots;
    // The slots in m_slots. Hash trees ask for all 65 536 slots, of which a small store uses only a few.
    std::bitset<slotCount> m_occupied;
    SlotSummary m_totals;
    StoreHealth m_health;
    std::optional<Error> m_refusal; // why health is not Ok
    bool m_adopted = false;         // the durable content contains its actor and has not been copied since
    bool m_stoppedCleanly = true;
    bool m_continuation = false;
    bool m_relaxed = false;
    bool m_isOpen = false; // written since the last clean stop
    // The machine went down while the store was open, and the actor has not been replaced since.
    bool m_mayHaveGap = false;
    bool m_holdsAll = true;
    // For each committed but unsynced batch, a batch that undoes it; oldest first.
    std::deque<WriteBatch> m_unsynced;
    bool m_committing = false;
};

} // namespace ringmaster
