// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/pending_batch.h"

#include "nodecore/io/sqlite/tables/journal_codec.h"
#include "nodecore/io/sqlite/tables/patch.h"
#include "nodecore/io/sqlite/tables/prefetch.h"

#include <algorithm>

namespace ringmaster {

PendingChange pendingChange(Area area, QByteArray name, std::optional<QByteArray> bytes, bool live)
{
    const bool present = bytes.has_value();
    Value next{present, present && live, present ? std::move(*bytes) : QByteArray()};
    return {Change{area, std::move(name), std::move(next), {}}, {}, nullptr, false, {}};
}

PendingBatch pendingBatch(WriteBatch batch, Store::WriteDone done)
{
    PendingBatch pending;
    pending.done = std::move(done);
    pending.isSynced = batch.isSynced;
    pending.storesValue = batch.storesValue();
    pending.changes.reserve(batch.objects.size() + batch.side.size() + (batch.side.empty() ? 0 : 1));
    for (WriteBatch::ObjectChange& change : batch.objects) {
        pending.changes.push_back(
            pendingChange(areaOf(change.slot), change.key.bytes(), std::move(change.bytes), change.live));
        pending.changes.back().replacesDamaged = change.replacesDamaged;
        pending.changes.back().hash = change.hash.value_or(0);
    }
    for (WriteBatch::SideChange& change : batch.side) {
        pending.changes.push_back(
            pendingChange(areaOf(change.table), std::move(change.name), std::move(change.bytes), false));
        pending.changes.back().isSeldomRead = change.isSeldomRead;
    }
    return pending;
}

namespace {

// The same bytes are written again to replace a damaged copy on the disk, which must not become their base.
QByteArray journalPatchOf(const PendingChange& pending)
{
    constexpr qsizetype mostBytes = 8192;
    const QByteArray& value = pending.change.next.bytes;
    return pending.mayBePatched && pending.previous.bytes != value
               ? patchOf(pending.previous.bytes, value, mostBytes)
               : QByteArray();
}

void sumUp(PendingChange& pending)
{
    Change& change = pending.change;
    const Value& before = pending.previous;
    change.replacedWeight = static_cast<qint32>(weightOf(change.name, before));
    if (!isSlot(change.area))
        return;
    SummedUp old{0, int{before.live}};
    if (before.present && pending.summedUp)
        old = *pending.summedUp;
    else if (before.present)
        old.hash = pending.previousHash ? *pending.previousHash : hashOf(change.name, before);
    if (pending.hash == 0)
        pending.hash = hashOf(change.name, change.next);
    change.delta = summaryDelta(before, old, change.next, pending.hash);
}

} // namespace

qsizetype mostRowBytesOf(const std::vector<PendingBatch>& group)
{
    constexpr qsizetype framingBytes = 20; // of a change
    qsizetype bytes = JournalEncoder::emptyRowBytes;
    for (const PendingBatch& batch : group)
        bytes += batch.bytes + framingBytes * std::ssize(batch.changes);
    return bytes;
}

GroupRow journalRowOf(std::vector<PendingBatch>& group)
{
    GroupRow row;
    for (const PendingBatch& batch : group) {
        row.storesValue |= batch.storesValue && !batch.refusal;
        row.needsSync |= batch.isSynced && !batch.refusal;
        for (const PendingChange& pending : batch.changes) {
            prefetch(pending.change.name);
            prefetch(pending.change.next.bytes);
        }
    }
    JournalEncoder encoder(mostRowBytesOf(group));
    for (PendingBatch& batch : group) {
        for (PendingChange& pending : batch.changes) {
            sumUp(pending);
            Change& change = pending.change;
            const QByteArray patch = journalPatchOf(pending);
            change.isPatched = !patch.isEmpty();
            row.patchedBytes += change.isPatched ? change.next.bytes.size() : 0;
            encoder.add(change, patch);
        }
    }
    if (!encoder.isEmpty())
        row.bytes = encoder.take();
    return row;
}

CommittedRow takeCommittedRow(std::vector<PendingBatch>& group, quint64 seq, qsizetype rowBytes)
{
    CommittedRow row{.seq = seq, .bytes = rowBytes};
    size_t changes = 0;
    for (const PendingBatch& batch : group)
        changes += batch.changes.size();
    row.changes.reserve(changes);
    for (PendingBatch& batch : group) {
        for (PendingChange& pending : batch.changes) {
            Change& change = pending.change;
            row.changes.push_back({.area = change.area,
                                   .name = std::move(change.name),
                                   .next = change.next,
                                   .delta = change.delta,
                                   .replacedWeight = change.replacedWeight,
                                   .isPatched = change.isPatched});
            row.patchedBytes += change.isPatched ? change.next.bytes.size() : 0;
            row.bytesToFree += std::max<qint64>(0, pending.previous.bytes.size() - change.next.bytes.size());
        }
    }
    return row;
}

bool putsActor(const PendingBatch& batch)
{
    return std::any_of(batch.changes.begin(), batch.changes.end(), [](const PendingChange& pending) {
        const Change& change = pending.change;
        return change.area == areaOf(SideTable::Meta) && change.name == actorEntryName && change.next.present;
    });
}

} // namespace ringmaster
