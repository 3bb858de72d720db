// SPDX-License-Identifier: GPL-3.0-or-later
// The disk of a simulated machine and the store on it, with the operations of VirtualCluster and the fault
// injector.
//
// Writes are committed only by commitPending(). The store object stays the same over all lives of a machine;
// crash() ends a life.
#pragma once

#include "tests/support/memory_store.h"

#include <memory>

namespace ringmaster {

class VirtualDisk {
public:
    // A snapshot of a disk.
    struct Backup {
        virtual ~Backup() = default;
    };
    enum class Restored {
        Copied,     // restored file by file; the store detects this
        RolledBack, // restored with a snapshot of the virtual machine; the store only detects that it was not
                    // closed, if it was open in the snapshot
        Unseen,     // restored with a file system snapshot while the machine runs; the store detects nothing
    };

    virtual ~VirtualDisk() = default;

    virtual Store& store() = 0;
    const Store& store() const { return const_cast<VirtualDisk*>(this)->store(); }
    // The durable entries of a side table; store() shows the latest ones.
    virtual std::vector<SideEntry> durableSide(SideTable table) = 0;
    // The number of batches that are neither committed nor failed.
    virtual size_t pending() const = 0;
    virtual void commitPending() = 0;
    // Until the store is opened again, it gives each step of a preload to `later`. Returns false if the store
    // loads nothing.
    virtual bool delayReads(const std::function<void(std::function<void()>)>& /*later*/) { return false; }
    // Kills the process. Uncommitted batches are lost, except the oldest `survivors`. Clears earlier disk
    // faults.
    virtual void crash(size_t survivors) = 0;
    // Flips one bit of a record silently. Returns false if there is no such record or the disk does not
    // support this.
    virtual bool flipBit(Slot /*slot*/, const Key& /*key*/, quint64 /*bit*/) { return false; }
    // Cuts the power: like crash(), but a relaxed store also loses acknowledged batches that are not synced,
    // except about the oldest `unsyncedLeft`.
    virtual void losePower(size_t unsyncedLeft) = 0;
    // Closes the store cleanly; nothing is lost.
    virtual void stop() = 0;
    // Takes effect at the next open. A relaxed store acknowledges writes before they are synced.
    virtual void setRelaxed(bool relaxed) = 0;
    // Empties the disk. Call crash() first.
    virtual void wipe() = 0;
    virtual std::unique_ptr<Backup> backup() const = 0;
    // Restores a snapshot. Call crash() first.
    virtual void restore(const Backup& backup, Restored how) = 0;

    virtual void becomeReadOnly(const QString& reason) = 0;
    virtual void recover() = 0; // ends becomeReadOnly()
    // Fails the pending batches and all later ones until crash(). The oldest `survivors` of the failed
    // batches may still be on the disk after it.
    virtual void failSync(const QString& reason, size_t survivors) = 0;
};

class MemoryDisk final : public VirtualDisk {
public:
    MemoryDisk()
        : m_store(std::make_unique<MemoryStore>())
    {}
    MemoryStore& memory() { return *m_store; }

    Store& store() override { return *m_store; }
    std::vector<SideEntry> durableSide(SideTable table) override { return m_store->durableSide(table); }
    size_t pending() const override { return m_store->pending(); }
    void commitPending() override { m_store->commitPending(); }
    void crash(size_t survivors) override { m_store->crash(survivors); }
    bool flipBit(Slot slot, const Key& key, quint64 bit) override { return m_store->flipBit(slot, key, bit); }
    void losePower(size_t unsyncedLeft) override { m_store->losePower(unsyncedLeft); }
    void stop() override { m_store->reopen(); }
    void setRelaxed(bool relaxed) override { m_store->setRelaxed(relaxed); }
    void wipe() override { m_store = std::make_unique<MemoryStore>(); }
    std::unique_ptr<Backup> backup() const override
    {
        auto copy = std::make_unique<Copy>();
        copy->store = *m_store;
        return copy;
    }
    void restore(const Backup& backup, Restored how) override
    {
        wipe();
        const MemoryStore& copy = static_cast<const Copy&>(backup).store;
        if (how == Restored::Copied)
            m_store->restore(copy);
        else
            m_store->rollBack(copy, how == Restored::RolledBack);
    }
    void becomeReadOnly(const QString& reason) override { m_store->becomeReadOnly(reason); }
    void recover() override { m_store->recover(); }
    void failSync(const QString& reason, size_t survivors) override { m_store->fail(reason, survivors); }

private:
    struct Copy final : Backup {
        MemoryStore store;
    };
    std::unique_ptr<MemoryStore> m_store;
};

} // namespace ringmaster
