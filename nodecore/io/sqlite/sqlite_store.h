// SPDX-License-Identifier: GPL-3.0-or-later
// A Store on disk: SQLite through QtSql, a journal with a memtable, and a writer thread.
//
// A batch is in the memtable at once. The writer thread takes all accumulated batches, appends them to the
// journal as one row, commits and syncs, and returns the result. Under load a second thread does that for it.
// Callbacks run from the owner's event loop, never inside write(). In the background the writer moves the
// journal into sorted segments. Reads use the memtable, or a read-only connection; reader threads
// preload for them. See README.md.
//
// The owner's thread creates the store, calls it, runs its event loop, and destroys it. Callbacks may call
// everything except close() and the destructor.
//
// A killed process loses nothing that was acknowledged. With Durability::Relaxed, a power failure or kernel
// crash may lose the last acknowledged writes, but the file remains valid. At the next opening,
// holdsAllAcknowledged() reports that the machine went down, whatever durability is requested then.
#pragma once

#include "nodecore/engine/storage/store.h"
#include "nodecore/io/sqlite/disk_reader.h"
#include "nodecore/io/sqlite/folder/identity.h"
#include "nodecore/io/sqlite/folder/open_mark.h"
#include "nodecore/io/sqlite/merged_scan.h"
#include "nodecore/io/sqlite/opening.h"
#include "nodecore/io/sqlite/opening_report.h"
#include "nodecore/io/sqlite/preloads.h"
#include "nodecore/io/sqlite/writer.h"

#include <QObject>

#include <set>

namespace ringmaster {

class SqliteStore final : public Store, public Prefetcher {
public:
    // Opens the store in the folder, or creates one. Upgrades that of an earlier release first. Errors, after
    // which its content is the same: Unavailable if the folder cannot be used, Conflict if another store uses
    // it, Damaged if the file is damaged or no database, Foreign if it belongs to another program, Newer if a
    // later version has written it, ReadOnly if the disk is full.
    [[nodiscard]] static Result<std::unique_ptr<SqliteStore>> open(const SqliteStoreOptions& options);
    // Commits pending batches and closes the store. Callbacks that have not run yet never run.
    ~SqliteStore() override;

    // Commits pending batches, runs their callbacks, folds the journal and closes the store. Afterwards only
    // the destructor may be called.
    void close();

    void setCacheBytes(qsizetype bytes) { m_memtable.setCacheBytes(bytes); }

    // What is in segments now.
    std::shared_ptr<const segments::Manifest> manifest() const { return m_reader->manifest()->current(); }

    // Makes the next openings report hasLostWrites(), until a new actor is stored.
    void recordLoss(WriteDone done);

    // For a store without a thread. workNow() commits the next group of batches, folds, and checks whether a
    // full disk has space again. deliverNow() runs the callbacks.
    void workNow() { m_writer->step(); }
    void deliverNow() { deliver(); }
    // Such a store preloads nothing, unless this is called, once.
    void simulateReaders(ReaderPool::Later later) { startReaders(std::move(later)); }
    // Number of batches whose callbacks have not run yet.
    size_t pending() const { return m_undelivered; }

    [[nodiscard]] Result<std::optional<QByteArray>> durableObject(Slot slot, const Key& key) override;
    [[nodiscard]] Result<std::optional<QByteArray>> latestObject(Slot slot, const Key& key) override;
    // Refuses batches above maxBatchBytes with TooLarge, and those that replace an unreadable record with
    // Damaged.
    void write(WriteBatch batch, WriteDone done) override;
    [[nodiscard]] Result<ObjectPage> scan(const ObjectCursor& from, Slot last, int maxRecords,
                                          qsizetype maxBytes) override
    {
        return pageOf(MergedScan::Version::Durable, {from, last, {}, maxRecords, maxBytes});
    }
    [[nodiscard]] Result<ObjectPage> scanDisk(const ObjectCursor& from, Slot last, int maxRecords,
                                              qsizetype maxBytes) override
    {
        return pageOf(MergedScan::Version::OnDisk, {from, last, {}, maxRecords, maxBytes});
    }
    [[nodiscard]] Result<ObjectPage> scanPrefix(const PrefixScan& wanted) override
    {
        return pageOf(MergedScan::Version::Durable, wanted);
    }
    bool writesBlindly(SideTable table) const override { return isLargeTable(areaOf(table)); }
    void finalizeFormat() override { m_writer->finalizeFormat(); }
    quint64 hashOf(Slot slot, const Key& key, const QByteArray& bytes) override;
    void preload(Preload request) override;
    bool isSlow() const override { return m_preloads && m_preloads->isSlow(); }
    bool isLoaded(const Rehearsal& reads) override { return !m_preloads || m_preloads->isLoaded(reads); }
    SlotSummary slotSummary(Slot slot) const override { return m_slots[slot.value]; }
    int nextUsedSlot(int from) const override;
    void forEachSlot(const std::function<void(Slot, const SlotSummary&)>& visit) const override;
    SlotSummary totals() const override { return m_totals; }
    [[nodiscard]] Result<std::optional<QByteArray>> side(SideTable table, const QByteArray& name) override;
    [[nodiscard]] Result<std::vector<SideEntry>> sideScan(SideTable table, const QByteArray& after,
                                                          int max) override;
    [[nodiscard]] Result<SidePage> sidePage(SideTable table, const QByteArray& after, int max) override;
    [[nodiscard]] Result<SidePage> sideRange(const SideRange& wanted) override;
    // Returns all durable entries of a side table.
    [[nodiscard]] Result<std::vector<SideEntry>> durableSide(SideTable table);
    StoreHealth health() const override;
    bool isContinuation() const override { return m_continuation; }
    bool holdsAllAcknowledged() const override { return m_opening.doubt == OpeningReport::Doubt::None; }
    bool hasLostWrites() const override { return m_opening.hasLostWrites; }
    bool wasStoppedCleanly() const override { return m_opening.replayedChanges == 0; }

    const OpeningReport& openingReport() const { return m_opening; }
    StoreCounters counters() const;

    void prefetch(std::span<const Object> objects) const override { m_memtable.prefetch(objects); }

private:
    explicit SqliteStore(const SqliteStoreOptions& options);
    // Steps of open().
    Writer::Start initialise(LoadedStore loaded);
    Result<void> startWriter(const SqliteStoreOptions& options, Writer::Start start);
    Result<void> settleWitnesses(const StorePaths& paths, const Examination& found);
    void startReaders(ReaderPool::Later later);
    Result<void> settleIdentity();
    Result<void> settleOpenMark(const OpenedDatabase& opened);
    void readAllBlocks();                                   // so that health() knows of damage
    void failIfDeleted(std::chrono::milliseconds interval); // checks again and again
    // Adds the stamp to a batch, which makes it durable.
    void addStamp(PendingBatch& pending);

    // Returns the memtable's entry, which is read from the disk if necessary.
    Result<Memtable::Entry*> entryOf(Area area, const QByteArray& name);
    // Fills the filter of the keyed table anew, in steps that leave most of the time to clients.
    void restartFilter();
    void fillFilter();
    void fillFilterByReaders();
    Result<ObjectPage> pageOf(MergedScan::Version version, const PrefixScan& wanted);
    Result<void> admit(PendingBatch& pending);
    Memtable::Entry& entryWithoutRead(const Change& change);
    void stage(PendingChange& change);
    void stageDigest(PendingBatch& pending, Memtable::Entry& entry);
    Result<void> recountFor(PendingChange& change);
    void endRecounts(const PendingBatch& batch);
    void submit(PendingBatch pending);

    Result<std::vector<SideEntry>> sideEntries(SideTable table, const QByteArray& after, int max,
                                               MergedScan::Version version);

    // Remembers damage, and returns the result.
    template <class Read>
    Result<Read> noted(Result<Read> result);

    void deliverSoon();
    void deliver();
    void handle(WriterEvent& event);
    void finishCommitted(std::vector<PendingBatch>& batches, quint64 seq);
    void refuse(const std::vector<PendingBatch>& batches, const Error& error);
    void shutDown(bool runCallbacks);
    void closeDatabase();

    std::unique_ptr<StoreLock> m_lock;
    std::unique_ptr<ReserveFile> m_reserve;
    Memtable m_memtable;
    std::vector<SlotSummary> m_slots; // of the durable objects
    SlotSummary m_totals;
    StoreHealth m_health;
    QString m_damage;
    StoreCounters m_counters;
    StoreIdentity m_identity;
    OpenMark m_openMark;
    Durability m_durability;
    const StorePaths m_paths;
    std::unique_ptr<CommitMark> m_commitMark; // used by the writer
    // While the stored digest has these bytes, which may be outdated, m_openingDigest is the true one.
    QByteArray m_openingDigestEntry;
    SideDigest m_openingDigest;
    OpeningReport m_opening;
    bool m_continuation = false;
    bool m_hasSoundActor = true; // certainly has not lost any dots
    std::set<Area> m_recounted;  // slots in which a damaged record is being replaced
    QByteArray m_stamp;          // makes this store a continuation once it is durable
    size_t m_undelivered = 0;
    const bool m_hasThread;
    std::unique_ptr<VolumeRoom> m_room; // outlives all connections
    std::unique_ptr<DiskReader> m_reader;
    std::unique_ptr<Preloads> m_preloads; // null without threads, and after close()
    Mailbox m_mailbox;
    std::unique_ptr<Writer> m_writer;
    QObject m_postbox; // lives on the owner's thread; last member, so that no call reaches destroyed ones
};

} // namespace ringmaster
