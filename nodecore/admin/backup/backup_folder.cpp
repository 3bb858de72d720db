// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/backup/backup_folder.h"

#include "nodecore/io/files/durable_file.h"

#include <QSet>
#include <QTemporaryFile>

#include <cstdio>
#include <fcntl.h>
#include <ranges>
#include <sys/file.h>
#include <unistd.h>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr auto dataFolderName = "data"_L1;
constexpr auto unfinishedName = "unfinished"_L1;
constexpr auto scratchPrefix = "being-written-"_L1;
constexpr qint64 maxManifestBytes = 64 * 1024 * 1024;

QString manifestName(int number)
{
    return u"%1.manifest"_s.arg(number, 6, 10, QChar(u'0'));
}

// Returns 0 if the name is not that of a manifest.
int numberOfManifest(const QString& name)
{
    const int number = name.section(u'.', 0, 0).toInt();
    return number > 0 && name == manifestName(number) ? number : 0;
}

QString dataFileName(const QString& sha256)
{
    return dataFolderName + u'/' + sha256;
}

std::unexpected<Error> badFile(const QString& path, const QString& why, ErrorCode code = ErrorCode::Damaged)
{
    return failure(code, u"The backup cannot be used: \"%1\": %2."_s.arg(path, why));
}

Result<void> makePrivateFolder(const QString& path)
{
    const QFileInfo folder(QDir::cleanPath(path));
    if (folder.isDir())
        return {};
    const auto ownerOnly = QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner;
    if (!QDir().mkpath(folder.absolutePath()) || !QDir().mkdir(folder.filePath(), ownerOnly))
        return failure(ErrorCode::Unavailable,
                       u"The folder \"%1\" cannot be created: %2."_s.arg(path, qt_error_string(errno)));
    return syncFolder(folder.absolutePath());
}

// Returns the name of something that shows that the folder has another purpose; empty if there is none. The
// user may keep other files beside backups.
QString foreignEntryOf(const QDir& folder)
{
    constexpr auto everything = QDir::AllEntries | QDir::Hidden | QDir::System | QDir::NoDotAndDotDot;
    QStringList names = folder.entryList(everything);
    if (std::ranges::any_of(names, [](const QString& name) { return numberOfManifest(name) > 0; }))
        return {};
    // What the root of a disk has, and what a first backup leaves if it is interrupted.
    names.removeAll("lost+found"_L1);
    if (QFileInfo(folder, dataFolderName).isDir()) {
        names.removeAll(dataFolderName);
        names.removeAll(unfinishedName);
        for (const QString& name : QDir(folder.filePath(dataFolderName)).entryList(everything)) {
            if (!isSha256(name) && !name.startsWith(scratchPrefix))
                names.append(dataFileName(name));
        }
    }
    return names.value(0);
}

} // namespace

// flock() on the folder itself: it needs no file, so it works on a read-only disk, and ends with its process.
struct BackupFolder::Lock {
    int descriptor = -1;
    ~Lock()
    {
        if (descriptor >= 0)
            ::close(descriptor);
    }
};

BackupFolder::BackupFolder(const QString& path, std::shared_ptr<Lock> lock)
    : m_folder(path)
    , m_lock(std::move(lock))
{}

Result<BackupFolder> BackupFolder::open(const QString& path, Access access)
{
    if (path.isEmpty())
        return failure(ErrorCode::Malformed, u"The name of the backup folder is empty."_s);
    if (QFileInfo(path).isFile())
        return failure(ErrorCode::Malformed, u"\"%1\" is a file, but a backup is a folder."_s.arg(path));
    if (access == Access::Write) {
        if (const QString foreign = foreignEntryOf(QDir(path)); !foreign.isEmpty())
            return failure(ErrorCode::Conflict,
                           u"\"%1\" holds no backup, but other files, such as \"%2\". Nothing was written. "
                           "Choose a new or empty folder."_s.arg(path, foreign));
        const Result<void> made =
            makePrivateFolder(path).and_then([&] { return makePrivateFolder(path + u'/' + dataFolderName); });
        if (!made)
            return std::unexpected(made.error());
    }
    auto lock = std::make_shared<Lock>();
    lock->descriptor = ::open(QFile::encodeName(path).constData(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (lock->descriptor < 0)
        return failure(ErrorCode::Unavailable,
                       u"The folder \"%1\" cannot be opened: %2."_s.arg(path, qt_error_string(errno)));
    // Other errors mean a file system without locks.
    if (::flock(lock->descriptor, (access == Access::Write ? LOCK_EX : LOCK_SH) | LOCK_NB) != 0 &&
        errno == EWOULDBLOCK)
        return failure(
            ErrorCode::Conflict,
            u"Another backup or restore is using \"%1\". Try again when it has ended."_s.arg(path));
    return BackupFolder(path, std::move(lock));
}

QList<int> BackupFolder::numbers() const
{
    QList<int> found;
    for (const QString& name : m_folder.entryList({u"*.manifest"_s}, QDir::Files)) {
        if (const int number = numberOfManifest(name); number > 0)
            found.append(number);
    }
    std::ranges::sort(found);
    return found;
}

Result<Manifest> BackupFolder::readManifest(const QString& name) const
{
    QFile file(m_folder.filePath(name));
    if (!file.open(QIODevice::ReadOnly))
        return badFile(file.fileName(), file.errorString());
    Result<Manifest> manifest = Manifest::decode(file.read(std::min(file.size(), maxManifestBytes)));
    if (!manifest)
        return badFile(file.fileName(), manifest.error().message, manifest.error().code);
    return manifest;
}

Result<Manifest> BackupFolder::manifest(std::optional<int> number) const
{
    const QList<int> all = numbers();
    if (all.isEmpty() && m_folder.exists(unfinishedName))
        return failure(ErrorCode::Absent, u"\"%1\" holds only an incomplete backup. Run the backup again to "
                                          "complete it."_s.arg(path()));
    if (all.isEmpty())
        return failure(ErrorCode::Absent, u"\"%1\" holds no backup."_s.arg(path()));
    if (number && !all.contains(*number))
        return failure(ErrorCode::Absent, u"\"%1\" has no backup %2; its newest is %3."_s.arg(
                                              path(), QString::number(*number), QString::number(all.last())));
    return readManifest(manifestName(number.value_or(all.last())));
}

std::optional<Manifest> BackupFolder::unfinished() const
{
    Result<Manifest> manifest = readManifest(unfinishedName);
    return manifest ? std::optional(std::move(*manifest)) : std::nullopt;
}

Result<void> BackupFolder::applyFile(const DataFile& expected, SegmentContents& to) const
{
    QFile file(m_folder.filePath(dataFileName(expected.sha256)));
    if (!file.open(QIODevice::ReadOnly))
        return badFile(file.fileName(), file.errorString());
    if (file.size() != expected.bytes)
        return badFile(file.fileName(),
                       u"it ends at byte %1, not at %2"_s.arg(file.size()).arg(expected.bytes));
    const QByteArray bytes = file.readAll();
    if (file.error() != QFile::NoError)
        return badFile(file.fileName(), file.errorString());
    if (const Result<void> applied = applySlotFile(bytes, to); !applied)
        return badFile(file.fileName(), applied.error().message);
    if (sha256Of(bytes) != expected.sha256)
        return badFile(file.fileName(), u"it is not the file that the manifest names"_s);
    return {};
}

Result<SegmentContents> BackupFolder::load(const SavedSegment& segment) const
{
    SegmentContents contents;
    QString last = path();
    for (const DataFile& file : segment.files) {
        if (const Result<void> applied = applyFile(file, contents); !applied)
            return std::unexpected(applied.error());
        last = m_folder.filePath(dataFileName(file.sha256));
    }
    Result<BackupCounts> counts = countsOf(contents);
    if (!counts)
        return badFile(last, counts.error().message);
    if (segment.counts.merging == 0) // an earlier release may have saved the segment
        counts->merging = 0;
    if (segment.counts.sealed == 0)
        counts->sealed = 0;
    if (segment.counts.ofProtocol13 == 0)
        counts->ofProtocol13 = 0;
    if (*counts != segment.counts)
        return badFile(last, u"it does not have the keys that the manifest counts"_s);
    return contents;
}

Result<void> BackupFolder::forEachRecordWithValue(std::span<const SavedSegment> segments,
                                                  const std::function<void(const SetRecord&)>& visit) const
{
    for (const SavedSegment& segment : segments) {
        const Result<SegmentContents> contents = load(segment);
        if (!contents)
            return std::unexpected(contents.error());
        for (const auto& [slot, held] : *contents) {
            for (const SetRecord& record : held.records) {
                if (hasValue(record))
                    visit(record);
            }
        }
    }
    return {};
}

Result<void> BackupFolder::verify(const Manifest& manifest, const std::function<void(int, qint64)>& progress,
                                  const std::function<bool()>& isInterrupted) const
{
    int done = 0;
    qint64 keys = 0;
    for (const SavedSegment& segment : manifest.segments) {
        if (isInterrupted && isInterrupted())
            return failure(ErrorCode::Unavailable, u"Interrupted."_s);
        if (const Result<SegmentContents> loaded = load(segment); !loaded)
            return std::unexpected(loaded.error());
        keys += segment.counts.keys;
        if (progress)
            progress(++done, keys);
    }
    return {};
}

bool BackupFolder::holds(const DataFile& file) const
{
    QFile stored(m_folder.filePath(dataFileName(file.sha256)));
    return stored.size() == file.bytes && stored.open(QIODevice::ReadOnly) &&
           sha256Of(stored.readAll()) == file.sha256;
}

QString BackupFolder::scratchFile() const
{
    return m_folder.absoluteFilePath(dataFileName(scratchPrefix + u"elsewhere"_s));
}

// QTemporaryFile has mode 0600. If a crash leaves the file, prune() removes it.
Result<void> BackupFolder::write(const QString& name, const QByteArray& bytes)
{
    const QString target = m_folder.absoluteFilePath(name);
    QTemporaryFile file(m_folder.absoluteFilePath(dataFileName(scratchPrefix + u"XXXXXX"_s)));
    const auto failed = [&](const QString& why) {
        return failure(ErrorCode::Unavailable, u"\"%1\" cannot be written: %2."_s.arg(target, why));
    };
    if (!file.open())
        return failed(file.errorString());
    // After a partial write, Qt has no error string.
    if (file.write(bytes) != bytes.size() || !file.flush() || ::fsync(file.handle()) != 0 ||
        std::rename(QFile::encodeName(file.fileName()).constData(), QFile::encodeName(target).constData()) !=
            0)
        return failed(qt_error_string(errno));
    file.setAutoRemove(false);
    return {};
}

// The names of the data files become durable here, all at once, before a manifest depends on them.
Result<void> BackupFolder::writeManifest(const QString& name, const Manifest& manifest)
{
    return syncFolder(m_folder.filePath(dataFolderName))
        .and_then([&] { return write(name, manifest.encoded()); })
        .and_then([this] { return syncFolder(path()); });
}

Result<DataFile> BackupFolder::store(const QByteArray& slotFile)
{
    const DataFile file{sha256Of(slotFile), slotFile.size()};
    return write(dataFileName(file.sha256), slotFile).transform([&] { return file; });
}

Result<void> BackupFolder::noteUnfinished(const Manifest& soFar)
{
    return writeManifest(unfinishedName, soFar);
}

Result<void> BackupFolder::commit(const Manifest& manifest)
{
    return writeManifest(manifestName(manifest.number), manifest).transform([this] {
        m_folder.remove(unfinishedName);
    });
}

Result<int> BackupFolder::prune(std::optional<int> keep)
{
    QList<int> kept = numbers();
    qsizetype outdated = keep ? kept.size() : 0;
    for (int sound = 0; outdated > 0 && sound < *keep;)
        sound += readManifest(manifestName(kept[--outdated])) ? 1 : 0;
    QList<int> doomed = kept.first(outdated);
    // Backups of a cluster that has lost most of its keys must not push out the last one from before.
    qint64 mostLater = 0;
    for (const int number :
         kept | std::views::reverse | std::views::take(doomed.isEmpty() ? 0 : kept.size())) {
        const Result<Manifest> manifest = readManifest(manifestName(number));
        const qint64 keys = manifest ? manifest->counts().keys : 0;
        if (keys > 0 && keys >= 2 * mostLater)
            doomed.removeOne(number);
        mostLater = std::max(mostLater, keys);
    }
    for (const int number : doomed) {
        kept.removeOne(number);
        if (const QString name = manifestName(number); !m_folder.remove(name))
            return failure(ErrorCode::Unavailable,
                           u"\"%1\" cannot be removed."_s.arg(m_folder.filePath(name)));
    }
    // No power failure may bring a manifest back whose data is gone.
    if (const Result<void> synced = syncFolder(path()); !synced)
        return std::unexpected(synced.error());
    QSet<QString> needed;
    for (const int number : kept) {
        const Result<Manifest> manifest = readManifest(manifestName(number));
        if (!manifest)
            return std::unexpected(manifest.error());
        for (const DataFile& file : manifest->files())
            needed.insert(file.sha256);
    }
    QDir data(m_folder.filePath(dataFolderName));
    for (const QString& name : kept.isEmpty() ? QStringList() : data.entryList(QDir::Files)) {
        if ((isSha256(name) && !needed.contains(name)) || name.startsWith(scratchPrefix))
            data.remove(name); // if this fails, the next backup tries again
    }
    return static_cast<int>(doomed.size());
}

} // namespace ringmaster
