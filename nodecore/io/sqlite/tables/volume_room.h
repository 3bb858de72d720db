// SPDX-License-Identifier: GPL-3.0-or-later
// The store's space on its volume, which it shares with other programs and nodes.
//
// Anybody may take free space. A commit is first written to the log, and the database file grows only at a
// checkpoint. If the volume were full by then, the checkpoint would fail, the log could never be emptied, and
// nothing could be deleted any more. Therefore the database file reserves the blocks for a commit before it
// is written to the log, and the log reserves blocks for deletes. The blocks lie beyond the ends of the files
// (fallocate(2) with FALLOC_FL_KEEP_SIZE), where SQLite does not see them and nobody else can take them. If
// the file system does not support this, only the free space is checked.
//
// Used by the writer's thread.
#pragma once

#include "nodecore/io/sqlite/folder/reserve_file.h"
#include "nodecore/io/sqlite/tables/free_pages.h"

namespace ringmaster {

class VolumeRoom {
public:
    // database: path of the existing database file; its log must exist too. freeBytes: returns the free space
    // on the volume, negative if unknown. logBytes: space that the log reserves. `reserve` must outlive this
    // object.
    VolumeRoom(const QString& database, std::function<qint64()> freeBytes, qint64 logBytes,
               const ReserveFile& reserve);
    // Closes a descriptor of the database file, which releases all SQLite locks of this process (POSIX). So
    // destroy this object only after the last connection.
    ~VolumeRoom();
    VolumeRoom(const VolumeRoom&) = delete;
    VolumeRoom& operator=(const VolumeRoom&) = delete;

    // Returns true if this much space is free. Free pages of the database file count if the volume has space
    // for the log entries that use them.
    bool has(qint64 bytes, FreePages& pages);
    // Free space on the volume at the last call of has(); negative if unknown.
    qint64 freeBytes() const { return m_freeBytes; }

    // Reserves space for the database to grow by this much. Returns false if there is not enough.
    bool hold(qint64 bytes, FreePages& pages);
    // The first hold(). It ends the opening, whose unused blocks return to the reserve file.
    void holdAtOpening(qint64 bytes, FreePages& pages);
    // Like hold(), with the reserve file as the last resort. Others may have taken the blocks that a
    // checkpoint frees for a moment.
    bool holdForDelete(qint64 bytes, FreePages& pages);
    // A transaction has used up to this much of the reserved space.
    void use(qint64 bytes) { m_heldBytes -= bytes; }
    // Returns true if the log is longer than its reserve, so that truncating it frees space. A shorter log is
    // not truncated, because on a full volume others might take the freed blocks.
    bool isLogWorthCutting() const;
    // Call this after each checkpoint, which truncates the files to their sizes and so frees the blocks
    // beyond.
    void holdAgain(qint64 bytes, FreePages& pages);

    // Returns true if somebody has deleted the database file or its log, or has put another file in its
    // place. Writes to the open file still succeed then, but no later opening finds them. For any thread.
    bool isDeleted() const;

private:
    const std::function<qint64()> m_askFreeBytes;
    const ReserveFile& m_reserve;
    const QString m_path; // of the database file
    const int m_database;
    const int m_log;
    const qint64 m_logBytes;
    const qint64 m_allocatedAtOpening; // by both files, before they reserved anything
    qint64 m_freeBytes = -1;
    qint64 m_heldBytes = 0; // free pages and blocks beyond the last page; a lower bound
};

} // namespace ringmaster
