// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/storage/restore/set_records.h"

#include <limits>

namespace ringmaster {

void writeRecords(ByteWriter& to, const SetRecords& records)
{
    to.varint(records.size());
    for (const SetRecord& record : records) {
        to.bytes(record.key.bytes());
        to.bytes(record.set);
    }
}

SetRecords readRecords(ByteReader& from)
{
    constexpr qsizetype leastBytesEach = 3;
    SetRecords records;
    for (quint64 left = from.count(leastBytesEach, std::numeric_limits<quint32>::max()); left > 0; --left) {
        Result<Key> key = Key::fromBytes(from.bytes(Key::maxBytes));
        if (!key) {
            from.fail();
            return {};
        }
        records.push_back({std::move(*key), from.bytes(maxRestoredBytes)});
    }
    return records;
}

} // namespace ringmaster
