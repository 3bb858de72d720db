// SPDX-License-Identifier: GPL-3.0-or-later
// The encoding of a journal row: the changes of one group of batches, in order.
//
//   format   1 byte, 1
//   then for each change, to the end of the row:
//     area   varint
//     name   varint length, bytes
//     flags  1 byte: 1 present, 2 live, 4 patched
//     value  varint length, bytes; only if present. If patched: a patch of the previous version
//     if the area is a slot:
//       counts  1 byte: (objects + 1) * 3 + (live + 1) of the delta
//       hash    8 bytes, big-endian: of the delta
//
// The last change of a row is its seal: own_entry::seal, with a checksum of the other changes. The checksum
// leaves out the bytes of values, so that a damaged value costs one key and not the row. A release without
// seals writes none, and takes one for an ordinary record.
#pragma once

#include "nodecore/base/bytes.h"
#include "nodecore/io/sqlite/tables/change.h"

namespace ringmaster {

class JournalEncoder {
public:
    static constexpr qsizetype emptyRowBytes = 19; // the format and the seal

    explicit JournalEncoder(qsizetype sizeHint = 4096);

    // patch: if it has bytes, the row gets them in the place of the value.
    void add(const Change& change, QByteArrayView patch = {});
    bool isEmpty() const { return m_changes == 0; }
    qsizetype changes() const { return m_changes; }
    QByteArray take();

private:
    ByteWriter m_row;
    qsizetype m_changes = 0;
    quint64 m_checksum = 0;
};

// Returns the changes without the seal, or Damaged unless the bytes are a complete row.
[[nodiscard]] Result<std::vector<Change>> decodeJournalRow(QByteArrayView row);

} // namespace ringmaster
