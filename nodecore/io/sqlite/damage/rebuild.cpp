// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/damage/rebuild.h"

#include "nodecore/io/files/durable_file.h"
#include "nodecore/io/os/blocks.h"
#include "nodecore/io/sqlite/damage/store_copy.h"
#include "nodecore/io/sqlite/set_aside.h"
#include "nodecore/io/sqlite/tables/schema.h"

#include <QDir>
#include <QFileInfo>
#include <QScopeGuard>
#include <QSysInfo>

#include <limits>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

struct DamagedSource {
    std::unique_ptr<Connection> connection;
    LoadedStore loaded;
    Examination examination;
    segments::Manifest manifest;
};

Result<DamagedSource> openDamagedSource(const StorePaths& paths, Loading loading)
{
    DamagedSource source;
    return checkHeader(paths.database)
        .and_then([&](quint32) { return Connection::open(paths.database, Connection::Access::ReadOnly); })
        .and_then([&](std::unique_ptr<Connection> connection) {
            source.connection = std::move(connection);
            // Otherwise SQLite reads nothing of a file that is shorter than its header says.
            return source.connection->execute(u"PRAGMA writable_schema=ON"_s);
        })
        .and_then([&] { return loadStore(*source.connection, paths.sheets, loading); })
        .and_then([&](LoadedStore loaded) {
            source.loaded = std::move(loaded);
            const OpenMark openMark(paths.open, QSysInfo::bootUniqueId());
            return examine(*source.connection, source.loaded, CommitMark::read(paths.commit),
                           openMark.state());
        })
        .and_then([&](Examination examination) {
            source.examination = std::move(examination);
            segments::BlobTables blobs(*source.connection);
            return segments::loadManifest(blobs, Loading::WhatIsLeft);
        })
        .transform([&](segments::Manifest manifest) {
            source.manifest = std::move(manifest);
            return std::move(source);
        });
}

SqliteStoreOptions optionsOfCopy(SqliteStoreOptions options, const StorePaths& paths)
{
    options.directory = paths.rebuilding;
    options.durability = Durability::Relaxed; // closing syncs it
    options.hasThread = false;
    options.sheets.createAtBytes = std::numeric_limits<qsizetype>::max();
    return options;
}

// A copy may lack objects, because other replicas bring them back. But it must not have a value that the
// store had deleted: the other replicas may have reaped its tombstone.
bool holdsNothingDeleted(const Store& copy, const DamagedSource& source)
{
    const Examination& found = source.examination;
    if (copy.totals() == found.provenTotals)
        return true;
    const std::vector<SlotSummary> summaries = source.loaded.summaries();
    bool isWithinSummaries = found.state.totals == found.provenTotals;
    copy.forEachSlot([&](Slot slot, const SlotSummary& held) {
        isWithinSummaries &=
            held.objects <= summaries[slot.value].objects && held.live <= summaries[slot.value].live;
    });
    return isWithinSummaries;
}

std::unexpected<Error> mayBeOutdated()
{
    return failure(ErrorCode::Damaged, u"What can still be read may be outdated."_s);
}

Result<RebuiltStore> fillCopy(SqliteStore& copy, const DamagedSource& source, const RebuildRules& rules)
{
    const Result<StoreCopy> copied =
        copyReadableRecords(*source.connection, source.manifest, source.loaded, copy);
    if (!copied)
        return std::unexpected(copied.error());
    const Result<bool> isReplicated = rules.hasOtherReplicas(copy);
    if (!isReplicated)
        return std::unexpected(isReplicated.error());
    const Examination& found = source.examination;
    // Missing rows explain a wrong checksum. Otherwise the members would get a damaged member table.
    if (!found.isNodeStateSound && !source.loaded.hasGaps && *isReplicated)
        return failure(ErrorCode::Damaged,
                       u"The node's state is damaged, and must not reach other members."_s);
    const bool isComplete = copy.totals() == found.provenTotals && found.hasAllHintsAndVotes &&
                            !found.hasLostWrites && !copied->lacksRows && !source.loaded.hasGaps;
    const RebuiltStore rebuilt{
        .setAsideFolder = {}, .objects = copy.totals().objects, .isComplete = isComplete};
    if (isComplete)
        return rebuilt;
    if (!rules.isForced && !holdsNothingDeleted(copy, source))
        return mayBeOutdated();
    if (!rules.isForced && !*isReplicated)
        return failure(ErrorCode::Damaged, u"Some writes cannot be read, and no other member has them."_s);
    return commitNow(copy, [&copy](Store::WriteDone done) { copy.recordLoss(std::move(done)); })
        .transform([&rebuilt] { return rebuilt; });
}

// Leaves the whole new database at paths.rebuilt.
Result<RebuiltStore> buildCopy(const SqliteStoreOptions& options, const RebuildRules& rules)
{
    const StorePaths paths(options.directory);
    const Result<std::unique_ptr<StoreLock>> lock = StoreLock::take(paths.lock);
    if (!lock)
        return std::unexpected(lock.error());
    // Any connection creates an empty log, which would hide that the log is missing.
    const auto tidy = qScopeGuard([&paths, hadLog = QFileInfo::exists(paths.log)] {
        QDir(paths.rebuilding).removeRecursively();
        if (!hadLog)
            QFile::remove(paths.log);
    });
    QDir(paths.rebuilding).removeRecursively();
    const Result<DamagedSource> source =
        openDamagedSource(paths, rules.isForced ? Loading::WhatIsLeft : Loading::Whole);
    if (!source)
        return std::unexpected(source.error());
    if (!rules.isForced && !source->examination.provenTotals)
        return mayBeOutdated();
    const Result<std::unique_ptr<SqliteStore>> copy = checkRoomToRebuild(options).and_then(
        [&] { return SqliteStore::open(optionsOfCopy(options, paths)); });
    if (!copy)
        return std::unexpected(copy.error());
    const Result<RebuiltStore> rebuilt = fillCopy(**copy, *source, rules);
    if (!rebuilt)
        return rebuilt;
    (*copy)->close();
    // SQLite removes its log only after it has copied and synced all of it.
    const StorePaths made(paths.rebuilding);
    if (QFileInfo::exists(made.log))
        return failure(ErrorCode::Internal, u"The new store could not be written. Check the disk."_s);
    return renameDurably(made.database, paths.rebuilt).transform([&rebuilt] { return *rebuilt; });
}

} // namespace

// The next opening gives the new database its final name.
Result<RebuiltStore> rebuildStore(const SqliteStoreOptions& options, const RebuildRules& rules)
{
    return buildCopy(options, rules).and_then([&options](RebuiltStore rebuilt) {
        return setStoreAside(options.directory).transform([&rebuilt](const QString& folder) {
            std::ignore = markAsRebuilt(folder); // without the mark, ringctl status names the folder
            rebuilt.setAsideFolder = folder;
            return rebuilt;
        });
    });
}

Result<void> checkRoomToRebuild(const SqliteStoreOptions& options)
{
    const StorePaths paths(options.directory);
    // The new store needs its own reserve, and room for its journal.
    const qint64 needed = QFileInfo(paths.database).size() + QFileInfo(paths.log).size() +
                          2 * options.reserveBytes + 3 * options.foldBytes;
    const qint64 freeBytes = options.freeBytes ? options.freeBytes() : freeBytesAt(paths.directory);
    if (freeBytes < 0 || freeBytes >= needed)
        return {};
    constexpr qint64 mebibyte = qint64{1} << 20;
    return failure(ErrorCode::ReadOnly,
                   u"A second store needs %1 MiB of free space."_s.arg(needed / mebibyte + 1));
}

bool lacksItsSheetFile(const QString& directory)
{
    const StorePaths paths(directory);
    if (QFileInfo::exists(paths.sheets))
        return false;
    const auto connection = Connection::open(paths.database, Connection::Access::ReadOnly);
    return connection && sheets::Mark(**connection).load().value_or(std::nullopt).has_value();
}

Result<void> condemnStore(const QString& directory, const QString& reason)
{
    return writeDurably(StorePaths(directory).condemned, reason.toUtf8());
}

} // namespace ringmaster
