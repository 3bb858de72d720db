// SPDX-License-Identifier: GPL-3.0-or-later
// Files that are complete even after a power failure or on a full disk.
#pragma once

#include "nodecore/base/result.h"

#include <QByteArray>
#include <QString>

namespace ringmaster {

// Writes the bytes of a file over themselves and syncs them. Use it for a file that was not synced, or whose
// sync failed: the kernel may then return bytes that are not on the disk.
[[nodiscard]] Result<void> rewriteDurably(const QString& path);

// Makes created, renamed and removed files in the folder durable.
[[nodiscard]] Result<void> syncFolder(const QString& folder);

// Renames `from` to `to`, replacing it, and syncs the folder of `to`. The content of `from` must already be
// synced.
[[nodiscard]] Result<void> renameDurably(const QString& from, const QString& to);

// Takes all permissions from the group and from others. Does nothing if this user does not own the file.
void keepFromOthers(const QString& path);

// Who may read a file that is new. A file that is replaced keeps its mode.
enum class Readers : quint8 { AsUmaskAllows, OwnerOnly };

// Replaces the file by one with these bytes. At any moment either the old or the new file exists. Errors name
// the file and the reason.
[[nodiscard]] Result<void> writeDurably(const QString& path, const QByteArray& bytes,
                                        Readers readers = Readers::AsUmaskAllows);

// Replaces a file piece by piece. The old content remains until commit(), and permanently if any call fails.
// QSaveFile, in contrast, leaves a truncated file on a full disk.
//
// Each function returns false if it failed; errorString() then returns the reason, for example "No space left
// on device".
class FileReplacement {
public:
    // Follows a symbolic link and replaces its target.
    FileReplacement(const QString& path, Readers readers);
    // Discards the new content unless commit() was called.
    ~FileReplacement();
    FileReplacement(const FileReplacement&) = delete;
    FileReplacement& operator=(const FileReplacement&) = delete;

    [[nodiscard]] bool open();
    [[nodiscard]] bool write(QByteArrayView bytes);
    // Syncs the new content and renames it. Call syncFolder() to make the name durable too.
    [[nodiscard]] bool commit();

    int error() const { return m_error; } // an errno
    QString errorString() const;

private:
    bool failed();

    const QString m_path;
    const Readers m_readers;
    QString m_unfinished; // name of the new file until commit(); empty if there is none
    int m_file = -1;
    int m_error = 0;
};

} // namespace ringmaster
