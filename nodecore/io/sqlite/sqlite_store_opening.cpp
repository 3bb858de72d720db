// SPDX-License-Identifier: GPL-3.0-or-later
// SqliteStore: creates the memtable, the writer and the identity from an opened database, and closes it.
#include "nodecore/io/os/blocks.h"
#include "nodecore/io/sqlite/set_aside.h"
#include "nodecore/io/sqlite/sqlite_store.h"
#include "nodecore/io/sqlite/tables/slot_group.h"

#include <QDeadlineTimer>
#include <QFile>

namespace ringmaster {

namespace {

const QByteArray& identityEntry()
{
    static const QByteArray name("identity");
    return name;
}

OpeningReport::Doubt doubtAbout(const OpenedDatabase& opened, OpenMark::State mark)
{
    using enum OpeningReport::Doubt;
    if (opened.hasLostLog)
        return MissingLog;
    if (opened.loaded.sheets.mayHaveLost)
        return BrokenSheets;
    if (mark == OpenMark::State::OfAnotherBoot)
        return MachineFailure;
    return mark == OpenMark::State::Invalidated ? Inherited : None;
}

} // namespace

Result<std::unique_ptr<SqliteStore>> SqliteStore::open(const SqliteStoreOptions& options)
{
    if (Result<void> undone = undoInterruptedSetAside(options.directory); !undone)
        return tl::make_unexpected(undone.error());
    std::unique_ptr<SqliteStore> store(new SqliteStore(options));
    Result<OpenedDatabase> opened = openDatabase(options, StorePaths(options.directory), store->m_openMark);
    if (!opened)
        return tl::make_unexpected(opened.error());
    store->m_lock = std::move(opened->lock);
    store->m_reserve = std::move(opened->reserve);
    Result<std::unique_ptr<DiskReader>> reader = DiskReader::on(std::move(opened->connection));
    if (!reader)
        return tl::make_unexpected(reader.error());
    store->m_reader = std::move(*reader);
    // Write the small files first. On a full disk the writer reserves whatever space is left.
    Result<void> ready = store->settleOpenMark(*opened);
    Writer::Start start = store->initialise(std::move(opened->loaded));
    if (ready)
        ready = store->settleIdentity();
    if (ready)
        ready = store->startWriter(options, std::move(start));
    if (!ready)
        return tl::make_unexpected(ready.error());
    store->restartFilter();
    return store;
}

Writer::Start SqliteStore::initialise(LoadedStore loaded)
{
    Writer::Start start;
    start.manifest = m_reader->manifest();
    start.nextSeq = loaded.nextSeq;
    start.sheets = std::move(loaded.sheets);
    m_slots = loaded.slots;
    for (const LoadedStore::JournalRow& row : loaded.journal) {
        start.journal.addRow(row.seq, row.bytes);
        m_opening.replayedChanges += row.changes.size();
        for (const Change& change : row.changes) {
            m_memtable.replay(change.area, change.name, change.next, row.seq);
            // An interrupted fold may already have added this change to the summary.
            const bool isNew =
                isSlot(change.area) && row.seq > loaded.groupSeqs[groupOf(static_cast<quint16>(change.area))];
            start.journal.addChange(change, isNew);
            if (isNew)
                add(m_slots[change.area], change.delta);
        }
    }
    for (const SlotSummary& slot : m_slots) {
        m_totals.objects += slot.objects;
        m_totals.live += slot.live;
        m_totals.hash += slot.hash;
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
    Writer::Settings settings;
    settings.path = paths.database;
    settings.syncEachCommit = options.durability == Durability::Fsync;
    settings.maxPages = options.maxPages;
    settings.foldBytes = options.foldBytes;
    settings.sheetPath = paths.sheets;
    settings.sheets = options.sheets;
    settings.sheets.hasThread &= options.hasThread;
    settings.foldStep = options.foldStep;
    settings.stepBytes = options.stepBytes;
    settings.idleBeforeUpkeep = options.idleBeforeUpkeep;
    settings.checkpointBytes = options.checkpointBytes;
    settings.checkpointInterval = options.checkpointInterval;
    settings.reserveBytes = options.reserveBytes;
    settings.recoveryInterval = options.recoveryInterval;
    settings.hasThread = options.hasThread;
    settings.now = options.now ? options.now : [] { return std::chrono::steady_clock::now(); };
    std::function<qint64()> freeBytes = options.freeBytes;
    if (!freeBytes)
        freeBytes = freeBytesWatcher(paths.directory);
    m_room = std::make_unique<VolumeRoom>(paths.database, std::move(freeBytes), options.reserveBytes / 4,
                                          *m_reserve);
    m_writer = std::make_unique<Writer>(std::move(settings), std::move(start), m_mailbox, *m_room);
    if (options.allowsSegments)
        m_writer->allowSegments();
    Result<void> started = m_writer->start();
    if (!started)
        m_writer.reset();
    return started;
}

Result<void> SqliteStore::settleIdentity()
{
    Result<Memtable::Entry*> recorded = entryOf(ownArea, identityEntry());
    if (!recorded)
        return tl::make_unexpected(recorded.error());
    m_continuation = m_identity.matches((*recorded)->latest().bytes);
    Result<QByteArray> stamp = m_identity.renew();
    if (!stamp)
        return tl::make_unexpected(stamp.error());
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
    m_hasSoundActor = holdsAllAcknowledged();
    if (m_opening.doubt == OpeningReport::Doubt::BrokenSheets)
        return m_openMark.invalidate(); // before the writer closes the sheets, which hides the loss
    return m_hasSoundActor ? m_openMark.set() : Result<void>();
}

// REQUIRES: the writer is done.
void SqliteStore::closeDatabase()
{
    const bool isCheckpointed = m_writer->isAllSynced();
    if (isCheckpointed && m_hasSoundActor)
        m_openMark.clear(); // before SQLite removes its log, or a kill in between would look like a loss
    const bool hadLog = QFile::exists(m_logPath);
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
    const bool isAllSynced = hadLog && !QFile::exists(m_logPath);
    if (isAllSynced && m_hasSoundActor)
        m_openMark.clear();
    else if (!isAllSynced && m_durability == Durability::Relaxed)
        (void)m_openMark.invalidate(); // if this fails too, the next opening shows what the disk contains
}

// This batch is synced even in a relaxed store. Afterwards the file of the previous stamp is removed, and a
// store without any valid stamp would be treated as a copy.
void SqliteStore::addStamp(PendingBatch& pending)
{
    pending.changes.push_back(pendingChange(ownArea, identityEntry(), m_stamp, false));
    pending.isSynced = true;
    pending.done = [this, then = std::move(pending.done)](const Result<void>& stored) {
        if (stored)
            m_identity.settle();
        if (then)
            then(stored);
    };
}

} // namespace ringmaster
