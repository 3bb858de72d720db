// SPDX-License-Identifier: GPL-3.0-or-later
// The production SqliteStore for a simulated machine, without its thread, with virtual time, and on a disk
// that loses unsynced data (tests/unit/io/sqlite/torture_disk.h).
//
// A crash during a commit is realistic: SQLite's file operations stop at some point, and the next open finds
// what was written until then. A run is determined by its seed, as with a MemoryDisk.
//
// The files are in a temporary folder, in memory (/dev/shm) if possible. Needs a QCoreApplication. Use each
// disk from one thread only.
#pragma once

#include "nodecore/base/types.h"
#include "nodecore/io/sqlite/sqlite_store.h"
#include "tests/support/virtual_disk.h"

namespace ringmaster {

class SqliteDisk final : public VirtualDisk {
public:
    // With Scarce memory a record is folded, and forgotten, within the time of one slow read.
    enum class Memory { Small, Scarce };
    SqliteDisk(quint64 seed, std::function<Duration()> now, Memory memory = Memory::Small);
    ~SqliteDisk() override;

    Store& store() override;
    std::vector<SideEntry> durableSide(SideTable table) override;
    size_t pending() const override;
    void commitPending() override;
    bool delayReads(const ReaderPool::Later& later) override;
    // With survivors > 0 the crash happens during the commit of the pending batches: afterwards either all or
    // none are there.
    void crash(size_t survivors) override;
    // The simulated disk decides which unsynced data survives.
    void losePower(size_t unsyncedLeft) override;
    void stop() override;
    void setRelaxed(bool relaxed) override;
    void wipe() override;
    std::unique_ptr<Backup> backup() const override;
    // The store also detects RolledBack if it was opened after the backup: see
    // nodecore/io/sqlite/folder/identity.h.
    void restore(const Backup& backup, Restored how) override;
    void becomeReadOnly(const QString& reason) override;
    void recover() override;
    void failSync(const QString& reason, size_t survivors) override;

private:
    class Impl;
    std::unique_ptr<Impl> m_impl;
};

} // namespace ringmaster
