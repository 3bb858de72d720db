// SPDX-License-Identifier: GPL-3.0-or-later
// This node's own copy of the data. It answers reads itself, and owns the parts in replica/ that change it.
//
// Each read of the store, and each set from another node, is verified by checksums. RecentSets keeps the
// result for a moment. A damaged copy is given to nobody: reads fail with Damaged, and never report the key
// as absent. Sets from other nodes are still merged into it durably, so acknowledgements remain true. The
// copy can be read again once every damaged version has been replaced or superseded. If even the causal
// history is damaged, this node first changes its actor, because dots that it has minted are lost and must
// not be minted again. The replacement set counts as incomplete until all other replicas have answered (see
// RecordMender).
#pragma once

#include "nodecore/engine/storage/prefetcher.h"
#include "nodecore/engine/storage/replica/dot_minter.h"
#include "nodecore/engine/storage/replica/record_mender.h"

#include <functional>

namespace ringmaster {

class Replica {
public:
    // All references must outlive this object.
    Replica(Store& store, HintStore& hints, const Clock& clock, Partitioner partitioner);
    Q_DISABLE_COPY_MOVE(Replica)
    // From now on versions that a write or a merge supersedes here are kept in history, in the same commit,
    // and new versions say what their writer had seen. history must outlive the replica.
    void keepHistoryIn(VersionHistory& history) { m_records.history = &history; }
    // Call this once, before the first mint.
    [[nodiscard]] Result<void> load() { return m_actor.loadCounterFloor(m_records.store); }

    DotMinter& minter() { return m_minter; }
    SetMerger& merger() { return m_merger; }
    RecordMender& mender() { return m_mender; }
    DotCheck& dots() { return m_dots; }
    OwnActor& actor() { return m_actor; }
    HybridClock& stamps() { return m_records.stamps; }
    bool keepsHistory() const { return m_records.history != nullptr; }
    SiblingWatch& siblings() { return m_records.siblings; }
    // Follows every change of this node's sets; hints are not in it.
    ExpiryIndex& expiries() { return m_records.expiries; }
    IntegrityLog& integrity() { return m_records.integrity; }
    const IntegrityLog& integrity() const { return m_records.integrity; }

    Slot slot(const Key& key) const { return m_records.slot(key); }
    // Returns the keys of the items with their slots, and tells the store that they will be read next.
    template <class Items, class KeyOf = std::identity>
    std::vector<Prefetcher::Object> prefetch(const Items& items, KeyOf keyOf = {}) const
    {
        std::vector<Prefetcher::Object> objects;
        objects.reserve(items.size());
        for (const auto& item : items) {
            const Key& key = std::invoke(keyOf, item);
            objects.push_back({slot(key), key.bytes()});
        }
        if (m_prefetcher)
            m_prefetcher->prefetch(objects);
        return objects;
    }
    // prefetcher: null, or that of the store.
    void setPrefetcher(const Prefetcher* prefetcher) { m_prefetcher = prefetcher; }

    // Rehearsals (see Preloader) of any read, and of any change, of the key's copy and hints.
    void rehearseRead(StoreReader& reader, const Key& key) const;
    void rehearseWrite(StoreReader& reader, const Key& key) const;

    // See RecentSets.
    [[nodiscard]] Result<SiblingSet> decode(const Key& key, const QByteArray& bytes)
    {
        return m_records.recent.decode(key, bytes);
    }

    WallTime wallNow() const { return m_records.clock.wallNow(); }

    // Returns this node's own durable set, encoded; empty if there is none. Errors: Damaged if it must not be
    // given to anybody; Unavailable if it contains a write that is being repeated with the next actor.
    [[nodiscard]] Result<QByteArray> read(const Key& key) { return read(slot(key), key); }
    // True if read() would return Unavailable because of that; the stored bytes must then not be sent either.
    bool isHeldBack(const Key& key) const { return m_minter.isHeldBack(key); }
    // Returns the own set merged with the hints for the key: the answer for readers. Returns Unavailable if
    // there is no value but this proves nothing.
    [[nodiscard]] Result<QByteArray> readWithHints(const Key& key) { return readWithHints(slot(key), key); }
    [[nodiscard]] Result<QByteArray> readWithHints(Slot at, const Key& key);
    // The same, but also an answer that proves nothing.
    [[nodiscard]] Result<QByteArray> ownWithHints(Slot at, const Key& key);
    // Returns the set that is being committed for another node's write, or else `durable`. It is not
    // verified, and no reader may see it as this node's copy.
    QByteArray arriving(const Key& key, const QByteArray& durable);
    // Calls done when all earlier batches are committed or have failed.
    void afterCommits(Store::WriteDone done) { m_records.store.write({}, std::move(done)); }
    // Returns what readWithHints() would, also decoded. Returns nothing instead of an error, and may do so
    // for the old format.
    std::optional<DecodedSet> usualCopy(const Key& key);
    // The same for a key without hints, as bytes which the caller must verify; empty if the key is proven
    // absent.
    std::optional<QByteArray> unverifiedCopy(Slot at, const Key& key);
    // mayLack: returns true if this node, as a replica of the slot, may lack writes that it has acknowledged,
    // because its disk was lost.
    void setMayLack(std::function<bool(Slot)> mayLack) { m_mayLack = std::move(mayLack); }
    // Returns why the absence of a key on this node proves nothing; nothing if it does prove something.
    std::optional<Error> whyAbsenceIsUnproven(Slot at) const;

    // recordHash of this node's own copy, for the durable and the latest bytes; nothing if there is none.
    struct HeldHashes {
        std::optional<quint64> durable;
        std::optional<quint64> latest;
    };
    [[nodiscard]] Result<HeldHashes> heldHashes(const Key& key);
    struct Reaped {
        Key key;
        quint64 hash = 0;
    };
    // Deletes those keys whose latest set still has this hash, and returns their number; the deletion becomes
    // durable later. The same commit stores the largest counter that this node has minted for them, so that
    // no later write of such a key uses one of these dots again.
    size_t reap(const std::vector<Reaped>& keys) { return forget(keys, false); }
    // The same for keys that other nodes hold, even if they have values.
    size_t drop(const std::vector<Reaped>& keys) { return forget(keys, true); }

private:
    [[nodiscard]] Result<QByteArray> read(Slot at, const Key& key);
    Result<QByteArray> usable(Slot at, const Key& key, const QByteArray& bytes);
    size_t forget(const std::vector<Reaped>& keys, bool evenValues);

    OwnActor m_actor;
    OwnRecords m_records;
    DotCheck m_dots{m_records, m_actor};
    SetMerger m_merger{m_records, m_actor, m_dots};
    DotMinter m_minter{m_records, m_actor, m_merger};
    RecordMender m_mender{m_records};
    const Prefetcher* m_prefetcher = nullptr;
    std::function<bool(Slot)> m_mayLack;
};

} // namespace ringmaster
