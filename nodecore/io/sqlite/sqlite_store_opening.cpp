// SPDX-License-Identifier: GPL-3.0-or-later
// SqliteStore: creates the memtable, the writer and the identity from an opened database, and closes it.
#include "nodecore/io/os/blocks.h"
#include "nodecore/io/sqlite/set_aside.h"
#include "nodecore/io/sqlite/sqlite_store.h"
#include "nodecore/io/sqlite/tables/own_entries.h"
#include "nodecore/io/sqlite/upgrade/store_upgrade.h"

#include <QDeadlineTimer>
#include <QFile>
#include <QFileInfo>
#include <QTimer>

namespace ringmaster {

namespace {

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
