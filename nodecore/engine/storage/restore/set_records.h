// SPDX-License-Identifier: GPL-3.0-or-later
// Keys with their encoded sibling sets, as a node gives them to a backup, as a backup's files hold them, and
// as a restore sends them back. Plain values.
#pragma once

#include "nodecore/base/bytes.h"
#include "nodecore/base/key.h"
#include "nodecore/base/types.h"

#include <array>
#include <bitset>
#include <vector>

namespace ringmaster {

// A backup divides the ring into segments of consecutive slots, and copies one segment at a time.
inline constexpr int slotsPerSegment = 256;
inline constexpr int segmentCount = slotCount / slotsPerSegment;
using SlotChoice = std::bitset<slotsPerSegment>;         // by the slot's index in its segment
using SlotHashes = std::array<quint64, slotsPerSegment>; // likewise; 0: the slot is empty

constexpr Slot slotOfSegment(int segment, size_t index)
{
    return Slot{static_cast<quint16>(size_t(segment) * slotsPerSegment + index)};
}
constexpr int segmentOf(Slot slot)
{
    return slot.value / slotsPerSegment;
}
constexpr size_t indexInSegment(Slot slot)
{
    return slot.value % slotsPerSegment;
}

// The ways in which a node holds a set. While the ring stays the same, sets move only down this list.
enum class Holding : quint8 {
    Hints,   // for other nodes
    Unowned, // in its replica, in a slot that it does not replicate any more
    Owned,   // in its replica
};

struct SetRecord {
    Key key;
    QByteArray set; // an encoded SiblingSet, which has its own checksums
    friend bool operator==(const SetRecord&, const SetRecord&) = default;
};
using SetRecords = std::vector<SetRecord>;

// Limits of one request that restores keys. The largest set of a replica fits.
inline constexpr size_t maxRestoredRecords = 1000;
inline constexpr qsizetype maxRestoredBytes = 64 * 1024 * 1024;

// Layout: the number of records (varint), then each key and each set with its length (varint).
void writeRecords(ByteWriter& to, const SetRecords& records);
// Makes the reader fail if its bytes are not that. Does not verify the sets.
SetRecords readRecords(ByteReader& from);

} // namespace ringmaster
