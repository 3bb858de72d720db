// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps the engine's thread from waiting for the disk: work rehearses its reads, and begins when the store
// has them in memory. The work then reads the store as usual, so it sees the state of that later moment, and
// must make all its checks then.
//
// Scans are always preloaded. Single records are preloaded only while the disk is slow, because a hand-over
// to another thread costs more than a read from the system's page cache. Before a long batch, a store may
// load a few of them to see whether the disk has become slow.
#pragma once

#include "nodecore/engine/storage/store.h"

#include <functional>
#include <memory>
#include <utility>

namespace ringmaster {

// No callback runs after its Preloader is destroyed. Any callback may run before the call returns.
class Preloader {
public:
    // The store must outlive this object.
    explicit Preloader(Store& store)
        : m_store(store)
    {}
    Q_DISABLE_COPY_MOVE(Preloader)

    // True if these reads of single records should be preloaded. Costs nothing while the disk is fast.
    template <class Reads>
    bool mustWaitFor(const Reads& reads) const
    {
        return m_store.isSlow() && !m_store.isLoaded(std::cref(reads));
    }

    void load(Rehearsal reads, std::function<void()> then) const
    {
        m_store.preload({.reads = std::move(reads), .then = std::move(then), .owner = m_owner});
    }
    // Preloads a page, and reads it.
    void scan(const PrefixScan& wanted, std::function<void(Result<ObjectPage>)> done) const;

    // Drops the callbacks that have not run.
    void cancel() { m_owner = std::make_shared<char>(); }

private:
    Store& m_store;
    std::shared_ptr<const void> m_owner = std::make_shared<char>();
};

// Work that scans some of the slots of a range, one by one, until it has read enough.
struct SlotScans {
    ObjectCursor from;
    Slot last = lastSlot;
    std::function<bool(Slot)> isScanned;
    int maxRecords = 0;
    qsizetype maxBytes = 0;
    std::function<void(const ObjectRecord&)> rehearseRecord = {}; // further reads for each record
};
// Slots that lie close together share one scan, because they share their blocks on the disk.
void rehearseScans(StoreReader& reader, SlotScans scans);

} // namespace ringmaster
