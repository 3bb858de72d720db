// SPDX-License-Identifier: GPL-3.0-or-later
// Merges sets that one node has just minted, in one batch of the store. Nothing else may write to the replica
// between the first add() and commit().
#pragma once

#include "nodecore/engine/storage/replica/set_merger.h"

#include <bitset>

namespace ringmaster {

class FreshWrites {
public:
    // expected: number of sets.
    FreshWrites(SetMerger& merger, ActorId minter, size_t expected);
    // Returns false, and changes nothing, if the batch is full or has the key, or in any special case.
    // Use another batch then, or DotCheck::holdsLostDotsOf() and SetMerger::merge().
    [[nodiscard]] bool add(Slot at, const Key& key, const QByteArray& setOrDelta);
    // Calls done when the durable sets include all that were added.
    void commit(Store::WriteDone done);

private:
    bool noteIfNew(const Key& key);
    bool replacesOwnCopy(Slot at, const Key& key, const QByteArray& encoded);

    SetMerger& m_merger;
    OwnRecords& m_records;
    const ActorId m_minter;
    const bool m_hasRoom; // a full disk refuses a whole batch with a value, and must still take deletes
    RecordBatch m_batch;
    std::bitset<8192> m_offered; // has a bit for the checksum of each key
    qsizetype m_bytes = 0;
};

} // namespace ringmaster
