// SPDX-License-Identifier: GPL-3.0-or-later
// The records of a change log in its store. Each ends with a checksum (u64) of the bytes before it.
//
//   SideTable::Changes, the change's number (u64)  offset (varint), slot (u16), key (bytes), set (bytes)
//   SideTable::Meta, "change log bounds"           number and offset of `oldest` and of `end` (varints)
//   SideTable::Meta, "change log lineage"          see log_lineage.h
//
// The checksum of an entry also covers its number and the id of its log, so an entry is valid only in its
// place.
#pragma once

#include "nodecore/base/bytes.h"
#include "nodecore/base/key.h"
#include "nodecore/base/types.h"

#include <optional>

namespace ringmaster {

inline constexpr QByteArrayView logBoundsName = "change log bounds";
inline constexpr QByteArrayView logLineageName = "change log lineage";

// A place between two entries.
struct LogMark {
    quint64 number = 0; // of the entry that follows
    quint64 offset = 0; // the cost of all entries before it, including trimmed ones
};

struct LogBounds {
    LogMark oldest;
    LogMark end;

    quint64 bytes() const { return end.offset - oldest.offset; }
    QByteArray encoded() const;
    // Returns nothing if the bytes are damaged.
    static std::optional<LogBounds> decode(QByteArrayView bytes);
};

struct ChangeEntry {
    LogMark at;
    Slot slot;
    Key key;
    QByteArray set; // empty: the set did not fit into the batch a second time

    // Returns the approximate number of bytes that the entry takes on the disk.
    quint64 cost() const;
    LogMark end() const { return {at.number + 1, at.offset + cost()}; }
    QByteArray encoded(quint64 logId) const;
    // Returns nothing if the bytes are damaged, or belong to another number or log.
    static std::optional<ChangeEntry> decode(QByteArrayView bytes, quint64 logId, quint64 number);
    // Names sort like their numbers.
    static QByteArray nameOf(quint64 number);
};

// Returns the writer's bytes followed by their checksum.
QByteArray withLogChecksum(ByteWriter& record, quint64 seed = 0);
// Returns a reader of the bytes before the checksum. The reader has failed if the checksum is wrong.
ByteReader checkedLogReader(QByteArrayView record, quint64 seed = 0);

} // namespace ringmaster
