// SPDX-License-Identifier: GPL-3.0-or-later
// Options for opening a SqliteStore.
#pragma once

#include "nodecore/io/sqlite/sheets/sheet_options.h"

#include <QByteArray>
#include <QString>

#include <chrono>
#include <functional>

namespace ringmaster {

enum class Durability {
    Fsync,   // acknowledged batches are on the disk
    Relaxed, // acknowledged batches may still be in the operating system's memory
};

struct SqliteStoreOptions {
    QString directory; // created if it does not exist
    Durability durability = Durability::Fsync;
    // Called while the opening upgrades the store of an earlier release, at last with 100. Returning false
    // ends the opening; the next one goes on.
    std::function<bool(int percent)> upgrading = [](int) { return true; };
    // Maximum size of the cache of clean records. It grows only with use; see Memtable.
    qsizetype cacheBytes = qsizetype{64} << 20;
    // The journal is folded when it reaches this size, or up to twice as much
    // (FoldScheduler::foldSize()). A larger value means fewer writes in total, but more memory, and a slower
    // start after a crash.
    qsizetype foldBytes = qsizetype{8} << 20;
    sheets::SheetOptions sheets;
    // A transaction of a fold, a merge or an upgrade handles about this many bytes, and a fold changes at
    // most foldStep rows of the keyed table in it. A commit may have to wait for such a transaction.
    qint64 stepBytes = qint64{256} << 10;
    size_t foldStep = 512;
    // A stripe of a large table is split when its oldest run has this size. Smaller stripes have shorter
    // merges, but a fold of scattered keys writes a segment for each.
    qint64 tableStripeBytes = qint64{16} << 20;
    // Folds and merges keep pace with the writes. They hurry if nothing was written for this
    // long. It must outlast most checkpoints: while clients wait for one node's, the others get no writes. If
    // they hurried then, their own checkpoints would hold up the clients next.
    std::chrono::milliseconds idleBeforeUpkeep{20};
    // The log (WAL) is copied to the database file after about this many bytes were written to it. A commit
    // may have to wait for that, too: up to 12 ms for each MiB.
    qint64 checkpointBytes = qint64{2} << 20;
    // The log is also copied at a quarter of checkpointBytes if the last checkpoint is at least this old. So
    // a moderate load gets short checkpoints, up to four times as many.
    std::chrono::milliseconds checkpointInterval{150};
    // A database file up to this size is checked completely when it is opened; larger ones would take too
    // long. Damage in them is found when the damaged part is read.
    qint64 checkUpToBytes = qint64{16} << 20;
    // The store becomes read-only if the volume has less free space than this. In addition, the log keeps a
    // quarter of this for itself (sqlite/tables/volume_room.h), and a file keeps half of it for the next
    // opening (sqlite/folder/reserve_file.h).
    qint64 reserveBytes = qint64{16} << 20;
    // How often a read-only store checks whether there is space again, and any store whether its files exist.
    std::chrono::milliseconds recoveryInterval{1000};
    // Maximum size of the database file in pages of 4 KiB; 0: no limit. Reaching it has the same effect as a
    // full disk.
    int maxPages = 0;
    // Returns the free bytes on the volume of `directory`, negative if unknown. If it is empty, the system is
    // asked. Called on the writer's thread.
    std::function<qint64()> freeBytes;
    // For simulations. Without a thread, the store writes only in workNow() and gets the time from `now` (if
    // it is empty, from the system), so that runs are reproducible.
    bool hasThread = true;
    std::function<std::chrono::steady_clock::time_point()> now;
    // An id of the machine's current boot. If it is empty, the system is asked. For tests that simulate a
    // restart of the machine.
    QByteArray boot;
};

} // namespace ringmaster
