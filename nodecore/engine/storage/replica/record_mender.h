// SPDX-License-Identifier: GPL-3.0-or-later
// Writes records of this node again that are damaged, have an old format, or have lost their expiries.
#pragma once

#include "nodecore/engine/storage/replica/own_records.h"

#include <functional>

namespace ringmaster {

class RecordMender {
public:
    // Which members have answered about a damaged record.
    enum class Heard : quint8 {
        Some,
        All,       // all other replicas; but a hint may still hold versions that they lack
        AllForGood // all members that may hold something: what nobody has cannot be repaired
    };

    // records: must outlive this object.
    explicit RecordMender(OwnRecords& records)
        : m_records(records)
    {}

    // Checks a record as it was read from the disk. If it is damaged and the store has a sound copy in
    // memory, that copy is written again. A record without checksums gets them.
    void inspect(const ObjectRecord& onDisk);
    // others: the merged sets of the other replicas. Calls done with true if the record is sound now.
    void heal(const Key& key, const SiblingSet& others, Heard heard, std::function<void(bool)> done);
    // Corrects the key's entries in the ExpiryIndex, after damage or after the clock was set back.
    void renewExpiries(const Key& key);
    // Writes the latest set again if it has no checksums yet, so that replicas with equal sets have equal
    // bytes.
    void renewFormat(const Key& key);

private:
    void correctLabel(Slot at, const Key& key);

    OwnRecords& m_records;
};

} // namespace ringmaster
