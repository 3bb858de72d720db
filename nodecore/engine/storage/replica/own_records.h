// SPDX-License-Identifier: GPL-3.0-or-later
// Reads a record of this node for a change, and writes it back. The parts of a Replica change the store only
// this way, so each change verifies checksums, updates the expiries, and reports a repaired record.
#pragma once

#include "nodecore/base/env/clock.h"
#include "nodecore/engine/ring/partitioner.h"
#include "nodecore/engine/storage/expiry_index.h"
#include "nodecore/engine/storage/hint_store.h"
#include "nodecore/engine/storage/integrity_log.h"
#include "nodecore/engine/storage/replica/own_actor.h"
#include "nodecore/engine/storage/replica/recent_sets.h"
#include "nodecore/engine/storage/replica/sibling_watch.h"

#include <vector>

namespace ringmaster {

class VersionHistory;

// The latest set of a key, on which the next one is based.
struct HeldSet {
    SiblingSet set;
    // The bytes on the disk differ (no checksums, or damaged), so the set must be written in any case.
    bool hasOtherBytes = false;
    bool isDamaged = false; // on the disk; see WriteBatch::ObjectChange::replacesDamaged
    bool wasUnsound = false;
    bool mayBeIndexed = false; // the ExpiryIndex may have entries for the key
    QByteArray encoded = {};   // of the set, if it is at hand
    QByteArray stored = {};    // from which latest() has decoded the set
};

struct RecordBatch : WriteBatch {
    std::vector<Key> healed; // keys that the batch repairs
};

// The error for a copy that must not be given to anybody.
std::unexpected<Error> damagedCopy();

// All references must outlive this object.
struct OwnRecords {
    Store& store;
    HintStore& hints;
    const Clock& clock;
    const OwnActor& actor;
    Partitioner partitioner;
    VersionHistory* history = nullptr; // null: superseded versions are not kept
    IntegrityLog integrity = {};
    ExpiryIndex expiries{store, clock};
    SiblingWatch siblings = {};
    HybridClock stamps{clock};
    RecentSets recent{clock};

    Slot slot(const Key& key) const { return slotOf(partitioner, key); }
    // See SiblingSet::verify().
    Soundness verify(const Key& key, const QByteArray& bytes);
    // Durable or not. A record that is damaged completely counts as empty and incomplete once the actor has
    // changed; until then this returns Damaged.
    [[nodiscard]] Result<HeldSet> latest(Slot at, const Key& key);
    // Returns the basis of the next write. Includes hints, because a dot of this node may exist only in a
    // hint from a time when it was no replica of the key.
    [[nodiscard]] Result<HeldSet> latestWithHints(Slot at, const Key& key);
    void foundUnsound(Slot at, const Key& key, Soundness how);
    void put(RecordBatch& batch, Slot at, const Key& key, const HeldSet& held);
    // done: may be null.
    void commit(RecordBatch&& batch, Store::WriteDone done);
};

} // namespace ringmaster
