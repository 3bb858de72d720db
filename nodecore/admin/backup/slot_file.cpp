// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/backup/slot_file.h"

#include "nodecore/base/reserved_keys.h"
#include "nodecore/engine/version/checksum.h"
#include "nodecore/engine/version/crdt/folding.h"
#include "nodecore/engine/version/crdt/past.h"
#include "nodecore/engine/version/crdt/reading.h"
#include "nodecore/engine/version/sibling_set.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr QByteArrayView slotFileMagic = "RMSLOTS1";

} // namespace

BackupCounts& BackupCounts::operator+=(const BackupCounts& other)
{
    keys += other.keys;
    siblings += other.siblings;
    reserved += other.reserved;
    merging += other.merging;
    sealed += other.sealed;
    ofProtocol13 += other.ofProtocol13;
    return *this;
}

bool hasValue(const SetRecord& record)
{
    const Result<SiblingSet> set = SiblingSet::decode(record.key, record.set);
    return set && set->hasValue();
}

Result<BackupCounts> countsOf(const SegmentContents& contents)
{
    BackupCounts counts;
    for (const auto& [slot, held] : contents) {
        for (const SetRecord& record : held.records) {
            const Result<SiblingSet> set = SiblingSet::decode(record.key, record.set);
            if (!set)
                return failure(ErrorCode::Damaged,
                               u"in slot %1, the key %2 has a wrong checksum"_s.arg(slot.value)
                                   .arg(QString::fromLatin1(record.key.bytes().toPercentEncoding())));
            if (set->hasValue() && isReservedKey(record.key.bytes()))
                ++counts.reserved;
            else if (set->hasValue())
                counts += {.keys = 1,
                           .siblings = static_cast<qint64>(set->siblingCount()),
                           .merging = crdt::showsJoined(*set) ? 1 : 0,
                           .sealed = crdt::hasSeal(*set) ? 1 : 0,
                           .ofProtocol13 = crdt::needsProtocol13(*set) ? 1 : 0};
        }
    }
    return counts;
}

SegmentContents changesBetween(const SegmentContents& before, const SegmentContents& now)
{
    SegmentContents changes;
    for (const auto& [slot, held] : before) {
        if (!now.contains(slot))
            changes[slot] = {};
    }
    for (const auto& [slot, held] : now) {
        const auto earlier = before.find(slot);
        if (earlier == before.end() || earlier->second.records != held.records)
            changes[slot] = held;
    }
    return changes;
}

QByteArray encodeSlotFile(const SegmentContents& contents)
{
    ByteWriter file;
    file.raw(slotFileMagic);
    for (const auto& [slot, held] : contents) {
        ByteWriter block;
        block.u16(slot.value);
        block.u64(held.hash);
        writeRecords(block, held.records);
        file.bytes(block.result());
        file.u64(checksumOf(block.result()));
    }
    return file.take();
}

Result<void> applySlotFile(QByteArrayView file, SegmentContents& to)
{
    if (!file.startsWith(slotFileMagic))
        return failure(ErrorCode::Damaged, u"at byte 0 it does not begin like a data file"_s);
    ByteReader from(file.sliced(slotFileMagic.size()));
    while (from.remaining() > 0) {
        const qsizetype at = file.size() - from.remaining();
        const QByteArrayView bytes = from.view(from.remaining());
        const bool isSound = from.u64() == checksumOf(bytes) && !from.failed();
        ByteReader block(isSound ? bytes : QByteArrayView());
        const Slot slot{block.u16()};
        SlotContents held{block.u64(), readRecords(block)};
        if (!block.finished())
            return failure(ErrorCode::Damaged, u"the block at byte %1 has a wrong checksum"_s.arg(at));
        if (held.records.empty())
            to.erase(slot);
        else
            to[slot] = std::move(held);
    }
    return {};
}

} // namespace ringmaster
