// SPDX-License-Identifier: GPL-3.0-or-later
// Disk blocks that a store reserves for its next opening.
//
// Opening a store needs space: for the index of SQLite's log (-shm), for the marks beside the database, and
// for the log's own reserve (tables/volume_room.h). A closed store gives up its space, and others may fill
// the volume. A store that cannot be opened could never delete anything. So this file remains in the folder.
// If the volume has little space, the opening frees the file's blocks and uses them itself.
//
// The size of the file is 0; its blocks lie beyond its end, where `du` shows them and `ls` does not. Without
// support by the file system there is no reserve.
#pragma once

#include <QString>

namespace ringmaster {

class ReserveFile {
public:
    // Create this object before opening anything else of the store, and destroy it after closing everything
    // else.
    //
    // bytes: space that an opening needs. If the volume has less, the file frees seven eighths of its blocks.
    // It keeps the rest for a store that is killed and opened again; that one needs less, because its other
    // files keep their blocks.
    ReserveFile(QString path, qint64 bytes);
    // Allocates the missing blocks again, or as many as there are.
    ~ReserveFile();
    ReserveFile(const ReserveFile&) = delete;
    ReserveFile& operator=(const ReserveFile&) = delete;

    // Takes back the freed blocks that the opening has not used. Other free blocks may be meant for the
    // opening of another store.
    void endOpening(qint64 usedBytes) const;
    // Frees this much for a delete that has no other space, unless too little would be left for an opening.
    // May be called on any one thread.
    void lend(qint64 bytes) const;

private:
    void freeBlocks();
    void allocateUpTo(qint64 bytes) const;

    const QString m_path;
    const qint64 m_bytes;
    qint64 m_bytesBeforeOpening = 0; // 0 if the opening has freed no blocks
};

} // namespace ringmaster
