// SPDX-License-Identifier: GPL-3.0-or-later
// A folder with the backups of one cluster (layout: resources/manual/internals/formats.md). Every file is
// complete and synced before it gets its name, and has mode 0600. Errors name the file. Blocks on the disk.
#pragma once

#include "nodecore/admin/backup/manifest.h"

#include <QDir>

#include <functional>
#include <memory>
#include <optional>
#include <span>

namespace ringmaster {

class BackupFolder {
public:
    enum class Access { Read, Write };
    // Write creates the folder, with mode 0700, and returns Conflict if it has other files but no backup.
    // The folder stays locked as long as this object or a copy lives: returns Conflict if another process
    // writes it, or reads it and this one wants to write.
    [[nodiscard]] static Result<BackupFolder> open(const QString& path, Access access);

    QString path() const { return m_folder.path(); }
    // The numbers of the complete backups, ascending.
    QList<int> numbers() const;
    // Without a number, the newest backup. Returns Absent, Damaged or Newer; never another backup instead.
    [[nodiscard]] Result<Manifest> manifest(std::optional<int> number = {}) const;
    // What an interrupted backup has copied; nothing if there is none or it cannot be read.
    std::optional<Manifest> unfinished() const;
    // Reads the segment's files and verifies their sizes, checksums, sets and counts. Returns Damaged with
    // the place.
    [[nodiscard]] Result<SegmentContents> load(const SavedSegment& segment) const;
    // Loads one segment at a time, and visits its records that are not only tombstones. Stops at the first
    // error of load().
    [[nodiscard]] Result<void>
    forEachRecordWithValue(std::span<const SavedSegment> segments,
                           const std::function<void(const SetRecord&)>& visit) const;
    // Loads every segment, and calls progress after each with the totals so far. Returns Unavailable as soon
    // as isInterrupted returns true.
    [[nodiscard]] Result<void> verify(const Manifest& manifest,
                                      const std::function<void(int segments, qint64 keys)>& progress = {},
                                      const std::function<bool()>& isInterrupted = {}) const;

    // True if the folder has this data file, with the right checksum.
    bool holds(const DataFile& file) const;

    // The following need Access::Write.
    // A path for the caller's own use. prune() removes the file.
    QString scratchFile() const;
    [[nodiscard]] Result<DataFile> store(const QByteArray& slotFile);
    [[nodiscard]] Result<void> noteUnfinished(const Manifest& soFar);
    // Makes the backup a complete one.
    [[nodiscard]] Result<void> commit(const Manifest& manifest);
    // Removes all backups but the newest `keep`, if given, and the newest that has more than half the keys of
    // the largest; then the data files that no backup needs. Removes no data file while a manifest cannot be
    // read. Returns the number of removed backups.
    [[nodiscard]] Result<int> prune(std::optional<int> keep);

private:
    struct Lock;
    BackupFolder(const QString& path, std::shared_ptr<Lock> lock);
    Result<Manifest> readManifest(const QString& name) const;
    Result<void> applyFile(const DataFile& file, SegmentContents& to) const;
    Result<void> write(const QString& name, const QByteArray& bytes);
    Result<void> writeManifest(const QString& name, const Manifest& manifest);

    QDir m_folder;
    std::shared_ptr<Lock> m_lock;
};

} // namespace ringmaster
