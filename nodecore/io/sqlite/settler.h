// SPDX-License-Identifier: GPL-3.0-or-later
// Decides how fast the entries of a finished fold become part of the memtable's cache.
//
// A fold leaves about 100 000 entries to settle, on all replicas at the same time. Settling them without
// pauses would keep the processors from clients for tens of milliseconds. So they settle in steps, and with
// each commit.
//
// Used by the owner's thread. Each call and each step may evict entries.
#pragma once

#include "nodecore/io/sqlite/memtable.h"
#include "nodecore/io/sqlite/pending_batch.h"

#include <QTimer>

namespace ringmaster {

class Settler {
public:
    enum class Pace {
        InSteps,
        AtOnce, // needs no event loop
    };

    // The memtable must outlive this object.
    Settler(Memtable& memtable, Pace pace);

    // The journal is folded up to row seq.
    void foldEnded(quint64 seq);
    // Settles more entries, in number and in bytes, than the batches have added. So the memtable shrinks
    // under any load.
    void committed(const std::vector<PendingBatch>& batches);

private:
    void settle(int entries);

    Memtable& m_memtable;
    const Pace m_pace;
    QTimer m_nextStep;
};

} // namespace ringmaster
