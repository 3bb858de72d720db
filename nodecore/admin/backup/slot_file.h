// SPDX-License-Identifier: GPL-3.0-or-later
// The contents of a segment, and the data files that hold them (format:
// resources/manual/internals/formats.md). Pure.
#pragma once

#include "nodecore/base/result.h"
#include "nodecore/engine/storage/restore/set_records.h"

#include <map>

namespace ringmaster {

struct SlotContents {
    quint64 hash = 0;   // as in a store that holds exactly these records: see SlotSummary
    SetRecords records; // by key; deleted keys are included until they are reaped
};
using SegmentContents = std::map<Slot, SlotContents>;

struct BackupCounts {
    qint64 keys = 0;         // with a value; without the reserved ones
    qint64 siblings = 0;     // of these keys, tombstones beside values included
    qint64 reserved = 0;     // keys with a value in which the cluster keeps its own records
    qint64 merging = 0;      // keys with a counter, a set or a map; earlier releases do not count them
    qint64 sealed = 0;       // keys with a state for which crdt::hasSeal() is true
    qint64 ofProtocol13 = 0; // keys for which crdt::needsProtocol13() is true
    BackupCounts& operator+=(const BackupCounts& other);
    friend bool operator==(const BackupCounts&, const BackupCounts&) = default;
};

// False for a deleted key, and for a damaged set.
bool hasValue(const SetRecord& record);
// Verifies every set. Returns Damaged, with the slot and the key, for the first one that is not sound.
[[nodiscard]] Result<BackupCounts> countsOf(const SegmentContents& contents);

// Returns the slots of `now` that differ from `before`, and a slot without records for each one that is gone.
SegmentContents changesBetween(const SegmentContents& before, const SegmentContents& now);

QByteArray encodeSlotFile(const SegmentContents& contents);
// Replaces the slots that the file has; one without records is removed. Returns Damaged, with the byte at
// which the first bad block begins, as a part of a sentence.
[[nodiscard]] Result<void> applySlotFile(QByteArrayView file, SegmentContents& to);

} // namespace ringmaster
