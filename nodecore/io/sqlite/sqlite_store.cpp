// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/sqlite_store.h"

#include "nodecore/io/os/blocks.h"
#include "nodecore/io/sqlite/merged_range.h"
#include "nodecore/io/sqlite/set_aside.h"
#include "nodecore/io/sqlite/tables/own_entries.h"
#include "nodecore/io/sqlite/tables/prefetch.h"
#include "nodecore/io/sqlite/upgrade/store_upgrade.h"

#include <QDeadlineTimer>
#include <QFile>
#include <QFileInfo>
#include <QSysInfo>
#include <QTimer>

#include <algorithm>
#include <climits>

namespace ringmaster {

namespace {

void prefetchForCommit(const std::vector<PendingBatch>& batches, const std::vector<SlotSummary>& slots)
{
    for (const PendingBatch& batch : batches) {
        for (const PendingChange& pending : batch.changes) {
            prefetchObject(pending.entry);
            prefetchObject(&slots[pending.change.area % slotCount]);
        }
    }
    for (const PendingBatch& batch : batches) {
        for (const PendingChange& pending : batch.changes)
            pending.entry->prefetchForCommit();
    }
}

OpeningReport::Doubt doubtAbout(const OpenedDatabase& opened, OpenMark::State mark)
{
    using enum OpeningReport::Doubt;
    if (opened.hasLostLog)
        return MissingLog;
    if (opened.loaded.sheets.mayHaveLost)
        return BrokenSheets;
    if (opened.examination.hasLostWrites)
        return LostWrites;
    if (mark == OpenMark::State::OfAnotherBoot)
        return MachineFailure;
    return mark == OpenMark::State::Invalidated ? Inherited : None;
}

} // namespace

SqliteStore::SqliteStore(const SqliteStoreOptions& options)
    : m_memtable(options.cacheBytes)
    , m_identity(StorePaths(options.directory).identity, StorePaths(options.directory).database)
    , m_openMark(StorePaths(options.directory).open,
                 options.boot.isEmpty() ? QSysInfo::bootUniqueId() : options.boot)
    , m_durability(options.durability)
    , m_paths(options.directory)
    , m_hasThread(options.hasThread)
    , m_mailbox([this] { deliverSoon(); })
{
    m_memtable.onVoteFolded([this](QByteArrayView name) {
        if (m_reader)
            m_reader->storedNames().add(areaOf(SideTable::Votes), name);
    });
}

SqliteStore::~SqliteStore()
{
    shutDown(false);
}

template <class Read>
Result<Read> SqliteStore::noted(Result<Read> result)
{
    if (!result && result.error().code == ErrorCode::Damaged && m_damage.isEmpty())
        m_damage = result.error().message;
    return result;
}

Result<Memtable::Entry*> SqliteStore::entryOf(Area area, const QByteArray& name)
{
    if (Memtable::Entry* const entry = m_memtable.find(area, name))
        return entry;
    Result<Value> value = noted(m_reader->read(area, name));
    if (!value)
        return std::unexpected(value.error());
    return &m_memtable.addClean(area, name, std::move(*value));
}

void SqliteStore::restartFilter()
{
    m_reader->storedNames().restart();
    fillFilter();
}

void SqliteStore::fillFilter()
{
    if (!m_reader)
        return; // closed
    const auto began = std::chrono::steady_clock::now();
    if (!m_reader->fillFilter(m_memtable))
        return;
    if (!m_hasThread)
        return fillFilter();
    // Clients have three quarters of the time.
    const auto rest =
        std::chrono::duration_cast<std::chrono::milliseconds>(3 * (std::chrono::steady_clock::now() - began));
    QTimer::singleShot(rest, &m_postbox, [this] { fillFilterByReaders(); });
}

void SqliteStore::fillFilterByReaders()
{
    const auto next = m_preloads ? m_reader->storedNames().nextTableStep() : std::nullopt;
    if (!next)
        return fillFilter();
    m_preloads->readers().run(ReaderPool::Kind::Bulk,
                              [this, step = *next](SideReader& reader) mutable -> ReaderPool::Completion {
                                  KeyedReader* const table = reader.keyedTable();
                                  if (table == nullptr)
                                      return [this] { fillFilter(); };
                                  step.read(*table);
                                  return [this, step = std::move(step)] {
                                      if (m_reader->storedNames().finish(step))
                                          fillFilterByReaders();
                                  };
                              });
}

Result<std::optional<QByteArray>> SqliteStore::durableObject(Slot slot, const Key& key)
{
    Result<Memtable::Entry*> entry = entryOf(areaOf(slot), key.bytes());
    if (!entry)
        return std::unexpected(entry.error());
    std::optional<QByteArray> content = (*entry)->durable().content();
    m_memtable.trim();
    return content;
}

Result<std::optional<QByteArray>> SqliteStore::latestObject(Slot slot, const Key& key)
{
    Result<Memtable::Entry*> entry = entryOf(areaOf(slot), key.bytes());
    if (!entry)
        return std::unexpected(entry.error());
    std::optional<QByteArray> content = (*entry)->latest().content();
    m_memtable.trim();
    return content;
}

quint64 SqliteStore::hashOf(Slot slot, const Key& key, const QByteArray& bytes)
{
    const Memtable::Entry* const entry = m_memtable.find(areaOf(slot), key.bytes());
    const std::optional<quint64> known = entry != nullptr ? entry->hashOf(bytes) : std::nullopt;
    return known ? *known : recordHash(key, bytes);
}

void SqliteStore::preload(Preload request)
{
    if (m_preloads)
        m_preloads->add(std::move(request));
    else
        request.then();
}

StoreHealth SqliteStore::health() const
{
    return {.state = m_health.state,
            .reason = m_health.reason,
            .damage = m_damage,
            .isNearlyFull = m_writer && m_writer->isNearlyFull(),
            .isReserveLow =
                m_health.state == StoreHealth::State::ReadOnly && m_writer && m_writer->isReserveLow()};
}

int SqliteStore::nextUsedSlot(int from) const
{
    while (from < slotCount && m_slots[static_cast<size_t>(from)].objects == 0)
        ++from;
    return from;
}

void SqliteStore::forEachSlot(const std::function<void(Slot, const SlotSummary&)>& visit) const
{
    for (size_t slot = 0; slot < m_slots.size(); ++slot) {
        if (m_slots[slot].objects > 0)
            visit(Slot{static_cast<quint16>(slot)}, m_slots[slot]);
    }
}

Result<std::optional<QByteArray>> SqliteStore::side(SideTable table, const QByteArray& name)
{
    Result<Memtable::Entry*> entry = entryOf(areaOf(table), name);
    if (!entry)
        return std::unexpected(entry.error());
    std::optional<QByteArray> content = (*entry)->latest().content();
    m_memtable.trim();
    return content;
}

void SqliteStore::write(WriteBatch batch, WriteDone done)
{
    PendingBatch pending = pendingBatch(std::move(batch), std::move(done));
    if (putsActor(pending)) {
        addStamp(pending);
        if (hasLostWrites())
            pending.changes.push_back(pendingChange(ownArea, own_entry::loss, std::nullopt, false));
        pending.done = [this, then = std::move(pending.done)](const Result<void>& stored) {
            if (stored && !std::exchange(m_hasSoundActor, true))
                (void)m_openMark.set(); // if this fails, the next start needs another actor
            then(stored);
        };
    }
    // Only a commit can sync, and it needs something to write.
    if (pending.isSynced && pending.changes.empty() && m_durability == Durability::Relaxed)
        pending.changes.push_back(pendingChange(ownArea, own_entry::filler, QByteArray(), false));
    submit(std::move(pending));
}

void SqliteStore::recordLoss(WriteDone done)
{
    PendingBatch pending;
    pending.changes.push_back(pendingChange(ownArea, own_entry::loss, QByteArray(), false));
    pending.isSynced = true;
    pending.done = std::move(done);
    submit(std::move(pending));
}

void SqliteStore::submit(PendingBatch pending)
{
    if (Result<void> admitted = admit(pending); !admitted) {
        pending.refusal = admitted.error();
        endRecounts(pending);
        pending.changes.clear();
        pending.bytes = 0;
    }
    m_memtable.trim();
    ++m_undelivered;
    // Wake the writer after this turn of the event loop, so that all batches of the turn share one commit.
    if (m_mailbox.enqueue(std::move(pending)) && m_hasThread)
        QMetaObject::invokeMethod(
            &m_postbox, [this] { m_mailbox.wakeWriter(); }, Qt::QueuedConnection);
}

Result<void> SqliteStore::admit(PendingBatch& pending)
{
    if (m_health.state == StoreHealth::State::Failed)
        return failure(ErrorCode::Internal, m_health.reason);
    if (m_health.state == StoreHealth::State::ReadOnly && pending.storesValue)
        return failure(ErrorCode::ReadOnly, m_health.reason);
    for (const PendingChange& change : pending.changes)
        pending.bytes += change.change.name.size() + change.change.next.bytes.size();
    if (pending.bytes > maxBatchBytes) {
        return failure(
            ErrorCode::TooLarge,
            QStringLiteral(
                "A write has %1 bytes, but the store accepts at most %2 at once. Nothing was written.")
                .arg(pending.bytes)
                .arg(maxBatchBytes));
    }
    // First all steps that can fail, then those that change something.
    for (PendingChange& change : pending.changes) {
        if (isLargeTable(change.change.area))
            continue;
        Result<Memtable::Entry*> entry = entryOf(change.change.area, change.change.name);
        if (!entry)
            return std::unexpected(entry.error());
        change.entry = *entry;
    }
    const bool changesDigest = std::ranges::any_of(pending.changes, [](const PendingChange& each) {
        return SideDigest::covers(each.change.area, each.change.name);
    });
    const Result<Memtable::Entry*> digest =
        changesDigest ? entryOf(ownArea, own_entry::digest) : Result<Memtable::Entry*>(nullptr);
    if (!digest)
        return std::unexpected(digest.error());
    for (PendingChange& change : pending.changes) {
        if (Result<void> counted = noted(recountFor(change)); !counted)
            return counted;
    }
    for (PendingChange& change : pending.changes)
        stage(change);
    if (changesDigest)
        stageDigest(pending, **digest);
    return {};
}

// A fold drops a row that was created and removed again, if the row is known to have been absent before.
Memtable::Entry& SqliteStore::entryWithoutRead(const Change& change)
{
    if (Memtable::Entry* const known = m_memtable.find(change.area, change.name))
        return *known;
    if (change.next.present && !isReadOnlyInRanges(change.area)) {
        if (std::optional<Value> stored = m_reader->peek(change.area, change.name))
            return m_memtable.addClean(change.area, change.name, *std::move(stored));
    }
    return m_memtable.addUnread(change.area, change.name);
}

void SqliteStore::stage(PendingChange& change)
{
    if (change.entry == nullptr)
        change.entry = &entryWithoutRead(change.change);
    change.previous = change.entry->latest();
    change.previousHash = change.entry->hashOf(change.previous.bytes);
    change.mayBePatched = isSlot(change.change.area) && !change.replacesDamaged && m_writer->takesPatches();
    if (change.isSeldomRead)
        change.entry->markSeldomRead();
    if (change.change.next.present)
        m_reader->noteWritten(change.change.area, change.change.name);
    m_memtable.stage(*change.entry, change.change.next);
}

// The digest lives in the memtable, so a refused batch takes its part back. If its bytes were damaged on the
// disk meanwhile, the new digest names no stamp, and the next opening computes it anew.
void SqliteStore::stageDigest(PendingBatch& pending, Memtable::Entry& entry)
{
    const QByteArray& latest = entry.latest().bytes;
    SideDigest digest =
        latest == m_openingDigestEntry ? m_openingDigest : SideDigest::decode(latest).value_or(SideDigest());
    for (const PendingChange& each : pending.changes)
        digest.replace(each.change.area, each.change.name, each.previous, each.change.next);
    PendingChange& change =
        pending.changes.emplace_back(pendingChange(ownArea, own_entry::digest, digest.encoded(), false));
    change.entry = &entry;
    pending.bytes += change.change.name.size() + change.change.next.bytes.size();
    stage(change);
}

// The old value's part of the slot's hash is what the other records do not explain. This allows only one
// damaged record per slot at a time; for a second one, its present bytes are used.
Result<void> SqliteStore::recountFor(PendingChange& change)
{
    const Area area = change.change.area;
    if (!change.replacesDamaged || change.entry->isPending() || m_recounted.contains(area))
        return {};
    const Result<SlotSummary> others = m_reader->view(m_slots, [&](const DiskView& disk) {
        return MergedScan(disk, m_memtable, MergedScan::Version::Durable)
            .summaryWithout(area, change.change.name);
    });
    if (!others)
        return std::unexpected(others.error());
    change.summedUp =
        SummedUp{m_slots[area].hash - others->hash, static_cast<int>(m_slots[area].live - others->live)};
    m_recounted.insert(area);
    return {};
}

void SqliteStore::endRecounts(const PendingBatch& batch)
{
    for (const PendingChange& change : batch.changes) {
        if (change.summedUp)
            m_recounted.erase(change.change.area);
    }
}

void SqliteStore::deliverSoon()
{
    if (!m_hasThread)
        return; // deliverNow() will deliver them
    QMetaObject::invokeMethod(
        &m_postbox, [this] { deliver(); }, Qt::QueuedConnection);
}

void SqliteStore::deliver()
{
    for (WriterEvent& event : m_mailbox.takeEvents())
        handle(event);
    if (m_reader && m_reader->storedNames().isOutdated())
        restartFilter();
}

void SqliteStore::handle(WriterEvent& event)
{
    switch (event.kind) {
    case WriterEvent::Kind::Committed:
        finishCommitted(event.batches, event.seq);
        break;
    case WriterEvent::Kind::Failed: {
        const bool full = event.error.code == ErrorCode::ReadOnly;
        m_health = {full ? StoreHealth::State::ReadOnly : StoreHealth::State::Failed, event.error.message};
        // Acknowledged batches may be lost now, and the process may be killed before it closes the store.
        if (!full && m_durability == Durability::Relaxed)
            (void)m_openMark.invalidate();
        // Later batches may be based on the failed ones.
        std::vector<PendingBatch> behind = m_mailbox.takeQueueAndResume();
        std::move(behind.begin(), behind.end(), std::back_inserter(event.batches));
        refuse(event.batches, event.error);
        break;
    }
    case WriterEvent::Kind::Folded:
        ++m_counters.folds;
        if (m_preloads)
            m_preloads->foldEnded(event.seq);
        else
            m_memtable.markFolded(event.seq);
        m_memtable.trim();
        break;
    case WriterEvent::Kind::Full:
        m_health = {StoreHealth::State::ReadOnly, event.error.message};
        break;
    case WriterEvent::Kind::Damaged:
        (void)noted<void>(std::unexpected(event.error));
        break;
    case WriterEvent::Kind::Recovered:
        m_health = {};
        break;
    }
}

void SqliteStore::finishCommitted(std::vector<PendingBatch>& batches, quint64 seq)
{
    m_counters.commits += seq > 0 ? 1 : 0;
    prefetchForCommit(batches, m_slots);
    for (PendingBatch& batch : batches) {
        endRecounts(batch);
        --m_undelivered;
        for (PendingChange& pending : batch.changes) {
            Change& change = pending.change;
            m_memtable.commit(*pending.entry, std::move(change.next), seq, pending.hash);
            if (isSlot(change.area)) {
                add(m_slots[change.area], change.delta);
                add(m_totals, change.delta);
            }
        }
        m_counters.batches += batch.refusal ? 0 : 1;
        if (batch.done)
            batch.done(batch.refusal ? Result<void>(std::unexpected(*batch.refusal)) : Result<void>());
    }
    m_memtable.trim();
}

void SqliteStore::refuse(const std::vector<PendingBatch>& batches, const Error& error)
{
    for (const PendingBatch& batch : batches) {
        endRecounts(batch);
        for (const PendingChange& pending : batch.changes)
            m_memtable.rollBack(*pending.entry);
    }
    m_memtable.endRollBack();
    for (const PendingBatch& batch : batches) {
        --m_undelivered;
        if (batch.done)
            batch.done(std::unexpected(batch.refusal.value_or(error)));
    }
}

Result<ObjectPage> SqliteStore::pageOf(MergedScan::Version version, const PrefixScan& wanted)
{
    return noted(m_reader->view(
        m_slots, [&](const DiskView& disk) { return MergedScan(disk, m_memtable, version).page(wanted); }));
}

Result<std::vector<SideEntry>> SqliteStore::sideScan(SideTable table, const QByteArray& after, int max)
{
    return sideEntries(table, after, max, MergedScan::Version::Latest);
}

Result<SidePage> SqliteStore::sidePage(SideTable table, const QByteArray& after, int max)
{
    return noted(m_reader->view(m_slots, [&](const DiskView& disk) {
        return MergedScan(disk, m_memtable, MergedScan::Version::Latest).sidePage(table, after, max);
    }));
}

Result<SidePage> SqliteStore::sideRange(const SideRange& wanted)
{
    return noted(m_reader->read(wanted)).transform([&](std::vector<Row> rows) {
        return mergedRange(wanted, std::move(rows), m_memtable);
    });
}

Result<std::vector<SideEntry>> SqliteStore::durableSide(SideTable table)
{
    return sideEntries(table, {}, INT_MAX, MergedScan::Version::Durable);
}

Result<std::vector<SideEntry>> SqliteStore::sideEntries(SideTable table, const QByteArray& after, int max,
                                                        MergedScan::Version version)
{
    return noted(m_reader->view(m_slots, [&](const DiskView& disk) {
        return MergedScan(disk, m_memtable, version).sideEntries(table, after, max);
    }));
}

StoreCounters SqliteStore::counters() const
{
    StoreCounters counters = m_reader ? m_reader->counters() : StoreCounters();
    counters.batches = m_counters.batches;
    counters.commits = m_counters.commits;
    counters.folds = m_counters.folds;
    counters.sheetsWritten = m_writer ? m_writer->sheetsWritten() : 0;
    return counters;
}

void SqliteStore::close()
{
    shutDown(true);
}

void SqliteStore::shutDown(bool runCallbacks)
{
    if (!m_writer)
        return;
    m_preloads.reset(); // its connections would hold up the last checkpoint
    m_mailbox.stop();
    m_writer->waitUntilDone();
    if (runCallbacks) {
        deliver();
        refuse(m_mailbox.takeQueueAndResume(),
               {ErrorCode::Unavailable, QStringLiteral("The store is closing; this was not written.")});
    }
    closeDatabase();
    m_reserve.reset(); // allocates the space that the other files have just freed
    m_lock.reset();
}

// ---- opening and closing ----------------------------------------------------------------------------------

Result<std::unique_ptr<SqliteStore>> SqliteStore::open(const SqliteStoreOptions& options)
{
    if (Result<void> undone = undoInterruptedSetAside(options.directory); !undone)
        return std::unexpected(undone.error());
    std::unique_ptr<SqliteStore> store(new SqliteStore(options));
    Result<OpenedDatabase> opened = openDatabase(options, StorePaths(options.directory), store->m_openMark);
    if (!opened)
        return std::unexpected(opened.error());
    store->m_lock = std::move(opened->lock);
    store->m_reserve = std::move(opened->reserve);
    Result<std::unique_ptr<DiskReader>> reader = upgradeDatabase(*opened->connection, options).and_then([&] {
        return DiskReader::on(std::move(opened->connection));
    });
    if (!reader)
        return std::unexpected(reader.error());
    store->m_reader = std::move(*reader);
    // Write the small files first. On a full disk the writer reserves whatever space is left.
    Result<void> ready = store->settleOpenMark(*opened);
    Writer::Start start = store->initialise(std::move(opened->loaded));
    if (ready)
        ready = store->settleWitnesses(StorePaths(options.directory), opened->examination);
    if (ready)
        ready = store->settleIdentity();
    if (ready)
        ready = store->startWriter(options, std::move(start));
    if (!ready)
        return std::unexpected(ready.error());
    store->restartFilter();
    if (QFileInfo(StorePaths(options.directory).database).size() <= options.checkUpToBytes)
        store->readAllBlocks();
    if (options.hasThread) {
        store->startReaders(nullptr);
        store->failIfDeleted(options.recoveryInterval);
    }
    return store;
}

// The writer stays healthy, so closing the store still copies a deleted log into the database file.
void SqliteStore::failIfDeleted(std::chrono::milliseconds interval)
{
    if (!m_room)
        return; // closed
    if (m_room->isDeleted()) {
        m_health = {
            StoreHealth::State::Failed,
            QStringLiteral("The files of the store in \"%1\" were deleted or replaced while the node "
                           "ran, so further writes would be lost. Start the node again, and the other "
                           "replicas refill it.")
                .arg(m_paths.directory)};
    }
    QTimer::singleShot(interval, &m_postbox, [this, interval] { failIfDeleted(interval); });
}

void SqliteStore::startReaders(ReaderPool::Later later)
{
    m_preloads = std::make_unique<Preloads>(StoreContent{m_memtable, *m_reader, m_slots}, m_paths.database,
                                            std::move(later));
}

Writer::Start SqliteStore::initialise(LoadedStore loaded)
{
    Writer::Start start;
    start.manifest = m_reader->manifest();
    start.nextSeq = loaded.nextSeq;
    start.sheets = std::move(loaded.sheets);
    m_slots = loaded.summaries();
    m_totals = totalsOf(m_slots);
    for (const LoadedStore::JournalRow& row : loaded.journal) {
        start.journal.addRow(row.seq, row.bytes);
        m_opening.replayedChanges += row.changes.size();
        for (const Change& change : row.changes) {
            m_memtable.replay(change.area, change.name, change.next, row.seq);
            start.journal.addChange(change, !loaded.isSummedUp(row, change));
        }
    }
    start.slots = std::move(loaded.slots);
    return start;
}

namespace {

// Each commit asks. While the volume has more room than anybody could fill in the meantime, a recent answer
// will do.
std::function<qint64()> freeBytesWatcher(const QString& folder)
{
    return [folder, known = qint64{0}, validity = QDeadlineTimer(0)]() mutable {
        constexpr qint64 plenty = qint64{1} << 30;
        if (known < plenty || validity.hasExpired()) {
            known = freeBytesAt(folder);
            validity.setRemainingTime(std::chrono::milliseconds(20));
        }
        return known;
    };
}

} // namespace

Result<void> SqliteStore::startWriter(const SqliteStoreOptions& options, Writer::Start start)
{
    const StorePaths paths(options.directory);
    std::function<qint64()> freeBytes = options.freeBytes;
    if (!freeBytes)
        freeBytes = freeBytesWatcher(paths.directory);
    m_room = std::make_unique<VolumeRoom>(paths.database, std::move(freeBytes), options.reserveBytes / 4,
                                          *m_reserve);
    m_writer = std::make_unique<Writer>(options, std::move(start), m_mailbox, *m_room, *m_commitMark);
    Result<void> started = m_writer->start();
    if (!started)
        m_writer.reset();
    return started;
}

Result<void> SqliteStore::settleWitnesses(const StorePaths& paths, const Examination& found)
{
    m_openingDigest = found.digest;
    m_openingDigestEntry = found.storedDigest;
    // This must be the first batch, because its commit overwrites the mark that shows the loss.
    if (found.hasLostWrites)
        recordLoss(nullptr);
    CommitMark::Content present = found.state;
    present.isSynced = m_durability == Durability::Fsync;
    return CommitMark::open(paths.commit, present).transform([this](std::unique_ptr<CommitMark> mark) {
        m_commitMark = std::move(mark);
    });
}

void SqliteStore::readAllBlocks()
{
    constexpr int recordsPerPage = 4096;
    constexpr qsizetype bytesPerPage = qsizetype{1} << 20;
    for (std::optional from = ObjectCursor{}; from;)
        from = scanDisk(*from, lastSlot, recordsPerPage, bytesPerPage).value_or(ObjectPage()).next;
}

Result<void> SqliteStore::settleIdentity()
{
    Result<Memtable::Entry*> recorded = entryOf(ownArea, own_entry::stamp);
    if (!recorded)
        return std::unexpected(recorded.error());
    m_continuation = m_identity.matches((*recorded)->latest().bytes);
    Result<QByteArray> stamp = m_identity.renew();
    if (!stamp)
        return std::unexpected(stamp.error());
    m_stamp = std::move(*stamp);
    // A store that was no continuation does not become one until a batch stores a new actor, together with
    // the stamp; see write().
    if (m_continuation) {
        PendingBatch pending;
        addStamp(pending);
        submit(std::move(pending));
    }
    return {};
}

// The mark of another boot remains, over several openings, until there is a new actor.
Result<void> SqliteStore::settleOpenMark(const OpenedDatabase& opened)
{
    m_opening.doubt = doubtAbout(opened, m_openMark.state());
    m_opening.hasLostWrites = opened.examination.hasLostWrites;
    m_hasSoundActor = holdsAllAcknowledged();
    // The writer closes the sheets, which hides their loss. And earlier releases know only this mark.
    if (m_opening.doubt == OpeningReport::Doubt::BrokenSheets || hasLostWrites())
        return m_openMark.invalidate();
    return m_hasSoundActor ? m_openMark.set() : Result<void>();
}

// REQUIRES: the writer is done.
void SqliteStore::closeDatabase()
{
    const bool isCheckpointed = m_writer->isAllSynced();
    if (isCheckpointed && m_hasSoundActor)
        m_openMark.clear(); // before SQLite removes its log, or a kill in between would look like a loss
    const bool hadLog = QFile::exists(m_paths.log);
    // The last connection to close copies the log into the database file. After a failed sync nothing may be
    // written any more, so in that case the read-only connection must be closed last.
    if (m_writer->hasFailed())
        m_writer.reset();
    m_reader.reset();
    m_writer.reset();
    m_room.reset();
    if (isCheckpointed)
        return;
    // SQLite removes its log only after it has copied and synced all of it.
    const bool isAllSynced = hadLog && !QFile::exists(m_paths.log);
    if (isAllSynced && m_hasSoundActor)
        m_openMark.clear();
    else if (!isAllSynced && m_durability == Durability::Relaxed)
        (void)m_openMark.invalidate(); // if this fails too, the next opening shows what the disk contains
}

// This batch is synced even in a relaxed store. Afterwards the file of the previous stamp is removed, and a
// store without any valid stamp would be treated as a copy.
void SqliteStore::addStamp(PendingBatch& pending)
{
    pending.changes.push_back(pendingChange(ownArea, own_entry::stamp, m_stamp, false));
    pending.isSynced = true;
    pending.done = [this, then = std::move(pending.done)](const Result<void>& stored) {
        if (stored)
            m_identity.settle();
        if (then)
            then(stored);
    };
}

} // namespace ringmaster
