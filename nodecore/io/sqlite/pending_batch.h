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
    std::optional<SummedUp> summedUp = {};    // if the previous value is damaged
    std::optional<quint64> previousHash = {}; // its recordHash(), if the memtable knows it
    quint64 hash = 0;                         // that of the new value; 0 if there is none, or it is unknown
    bool isSeldomRead = false;
    bool mayBePatched = false; // see Change::isPatched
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

struct GroupRow {
    QByteArray bytes; // empty if the group changes nothing
    bool storesValue = false;
    bool needsSync = false;
    qsizetype patchedBytes = 0; // of the values that it has as patches, which a fold may write whole
};
// An upper bound for the size of the group's row, which costs little to compute.
qsizetype mostRowBytesOf(const std::vector<PendingBatch>& group);
// Also computes each change's hash, delta and replaced weight. MD5 is slow, so the writer's thread does this.
GroupRow journalRowOf(std::vector<PendingBatch>& group);

// What a fold needs of a committed group.
struct CommittedRow {
    quint64 seq = 0;
    qsizetype bytes = 0;
    size_t sheets = 0;          // 0: it is in the main database
    qint64 bytesToFree = 0;     // by which its values are shorter than those that they replace
    qsizetype patchedBytes = 0; // see GroupRow
    std::vector<Change> changes = {};
};
// Takes the names of the changes. Call journalRowOf() first.
CommittedRow takeCommittedRow(std::vector<PendingBatch>& group, quint64 seq, qsizetype rowBytes);

// Returns true if the batch stores an actor; see Store::isContinuation.
bool putsActor(const PendingBatch& batch);

} // namespace ringmaster
