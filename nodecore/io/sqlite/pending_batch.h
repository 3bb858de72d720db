// SPDX-License-Identifier: GPL-3.0-or-later
// A batch on its way from the owner's thread to the writer thread and back.
#pragma once

#include "nodecore/io/sqlite/memtable.h"

namespace ringmaster {

struct PendingChange {
    Change change;          // the writer computes its delta, and takes its name
    Value previous;         // the value that the change replaces
    Memtable::Entry* entry; // belongs to the owner; the writer must not use it
    bool replacesDamaged = false;
    std::optional<SummedUp> summedUp = {}; // if the previous value is damaged
};

struct PendingBatch {
    std::vector<PendingChange> changes;
    qsizetype bytes = 0;
    bool storesValue = false; // see WriteBatch
    Store::WriteDone done;
    bool isSynced = false; // its commit is synced even in a relaxed store
    // Already refused; the batch keeps its place in the order but has no changes.
    std::optional<Error> refusal;
};

PendingChange pendingChange(Area area, QByteArray name, std::optional<QByteArray> bytes, bool live);
PendingBatch pendingBatch(WriteBatch batch, Store::WriteDone done);

// Returns true if the batch stores an actor; see Store::isContinuation.
bool putsActor(const PendingBatch& batch);

} // namespace ringmaster
