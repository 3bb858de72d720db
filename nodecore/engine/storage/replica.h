// SPDX-License-Identifier: GPL-3.0-or-later
// This node's own copy of the data. Reads durable sets, mints dots and merges sets from other nodes.
//
// Callbacks run after the commit, so their results may be shown and acknowledged.
//
// Each read of the store, and each set from another node, is verified by checksums. A damaged copy is given
// to nobody: reads fail with Damaged, and never report the key as absent. Sets from other nodes are still
// merged into it durably, so acknowledgements remain true. The copy can be read again once every damaged
// version has been replaced or superseded. If even the causal history is damaged, this node first changes its
// actor, because dots that it has minted are lost and must not be minted again. The replacement set counts as
// incomplete until all other replicas have answered (heal()).
#pragma once

#include "nodecore/base/env/clock.h"
#include "nodecore/engine/ring/partitioner.h"
#include "nodecore/engine/storage/expiry_index.h"
#include "nodecore/engine/storage/hint_store.h"
#include "nodecore/engine/storage/integrity_log.h"
#include "nodecore/engine/storage/prefetcher.h"
#include "nodecore/engine/storage/store.h"
#include "nodecore/engine/version/edit.h"
#include "nodecore/engine/version/spare_actors.h"

#include <QSet>

#include <bitset>
#include <functional>
#include <list>

namespace ringmaster {

class VersionHistory;

class Replica {
public:
    // Limits for the siblings after a write, in number and in total size. A write beyond them is refused with
    // Conflict: such keys are usually written without being read, and would grow until they can no longer be
    // stored, sent or read. Merges may exceed the limits a few times; the sets that six separated nodes
    // accept for one key still fit into one batch and one frame. A write that leaves one version, or no more
    // and no larger ones than before, is always accepted.
    static constexpr size_t maxSiblingsWritten = 100;
    static constexpr qsizetype maxSiblingBytesWritten = 8 * 1024 * 1024;
    // A key with more siblings is logged as a warning.
    static constexpr size_t siblingsWarnedOf = 25;
    // Maximum size of a merged set, which must fit into one batch of the store and into one message.
    static constexpr qsizetype maxSetBytes = 60 * 1024 * 1024;
    // Approximate amount of data that one call of mergeAll() reads and writes.
    static constexpr qsizetype mostBytesMerged = 4 * 1024 * 1024;

    struct SiblingWatch {
        quint64 keysAbove = 0; // number of times that a key exceeded siblingsWarnedOf
        quint64 most = 0;      // largest number of siblings of one key since the start
    };

    // All references must outlive this object.
    Replica(Store& store, HintStore& hints, const Clock& clock, Partitioner partitioner);
    // Replaces maxSetBytes.
    void setMaxSetBytes(qsizetype bytes) { m_maxSetBytes = bytes; }
    // A write gets a delta if that is at least so much smaller than its set.
    void setLeastDeltaSaving(qsizetype bytes) { m_leastDeltaSaving = bytes; }
    qsizetype leastDeltaSaving() const { return m_leastDeltaSaving; }
    // From now on versions that a write or a merge supersedes here are kept in history, in the same commit,
    // and new versions say what their writer had seen. history must outlive the replica.
    void keepHistoryIn(VersionHistory& history) { m_history = &history; }

    // Reads the counter floor that reaped keys have left. Call this once, before the first mint.
    [[nodiscard]] Result<void> load();

    // Sets the actor that mints on this node. It must be durable in the store before the first mint, or be
    // written there before it.
    void setActor(ActorId actor);
    ActorId actor() const { return m_actor; }
    // Lets edits that want their own context use spare actors. process: see SpareActors. Call this before
    // setActor().
    void useSpareActors(quint64 process) { m_process = process; }

    // Sets a callback that runs once per actor, when a set from another node contains a dot of this node's
    // actor that this store has not minted. The store is then older than what the node has given out, because
    // a disk or a machine was restored, and it could mint such dots again. From then on nothing is minted or
    // returned until setActor(). Pending mints are then repeated with the new actor.
    void onSpentActor(std::function<void()> tell) { m_onSpentActor = std::move(tell); }
    bool isActorSpent() const { return m_isSpent; }
    // True if a dot of this actor in this node's copy still names the write that this node has minted.
    bool vouchesFor(ActorId actor) const { return !m_isSpent && isOwn(actor); }
    // Reports the same condition if the caller knows of it otherwise.
    void actorIsSpent();
    // The store cannot store a new actor now. Fails all mints that wait for one, and later ones, with this
    // error.
    void refuseMints(const Error& why);
    // Returns true if this node's copy or a hint contains dots of `minter` that are missing in `fresh`, a set
    // that the minter has just written. The minter may then have lost these dots and minted one of them
    // again.
    bool holdsLostDotsOf(ActorId minter, const Key& key, const SiblingSet& fresh);
    // Checks a set from another node that is not merged here.
    void noteSeen(const Key& key, const SiblingSet& seen);

    // Returns the counter of this node's actor in its own copy of the key, durable or not; 0 if there is
    // none.
    quint64 counterHeld(const Key& key);
    // Returns true if the set has a dot of this node's actor or spare actors that its own copy lacks.
    bool lacksOwnDotsOf(const Key& key, const SiblingSet& set);

    const SiblingWatch& siblings() const { return m_siblings; }
    // Sets a callback for keys that exceed siblingsWarnedOf.
    void onManySiblings(std::function<void(const Key&, size_t siblings)> tell)
    {
        m_onManySiblings = std::move(tell);
    }

    Slot slot(const Key& key) const { return slotOf(m_partitioner, key); }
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

    WallTime wallNow() const { return m_clock.wallNow(); }

    // Follows every change of this node's sets; hints are not in it.
    ExpiryIndex& expiries() { return m_expiries; }
    // Corrects the key's entries in that index, after damage or after the clock was set back.
    void renewExpiries(const Key& key);

    IntegrityLog& integrity() { return m_integrity; }
    const IntegrityLog& integrity() const { return m_integrity; }
    // Checks a record as it was read from the disk. If it is damaged and the store has a sound copy in
    // memory, that copy is written again. A record without checksums gets them.
    void inspect(const ObjectRecord& onDisk);
    // Writes the latest set again if it has no checksums yet, so that replicas with equal sets have equal
    // bytes.
    void renewFormat(const Key& key);
    // Which members have answered about a damaged record.
    enum class Heard : quint8 {
        Some,
        All,       // all other replicas; but a hint may still hold versions that they lack
        AllForGood // all members that may hold something: what nobody has cannot be repaired
    };
    // others: the merged sets of the other replicas. Calls done with true if the record is sound now.
    void heal(const Key& key, const SiblingSet& others, Heard heard, std::function<void(bool)> done);
    // Returns false if the key has a damaged version that the next write might not replace.
    bool canMint(const Key& key);

    // Returns this node's own durable set, encoded; empty if there is none. Errors: Damaged if it must not be
    // given to anybody; Unavailable if it contains a write that is being repeated with the next actor.
    [[nodiscard]] Result<QByteArray> read(const Key& key) { return read(slot(key), key); }
    // True if read() would return Unavailable because of that; the stored bytes must then not be sent either.
    bool isHeldBack(const Key& key) const { return m_heldBack.contains(key); }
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
    void afterCommits(Store::WriteDone done) { m_store.write({}, std::move(done)); }
    struct DecodedSet {
        QByteArray bytes;
        SiblingSet set;
        std::optional<quint64> hash = {}; // the recordHash of the bytes, if it is known
    };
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

    struct Minted {
        Dot dot;
        SiblingSet set; // the key's set after the write
        QByteArray encoded;
        WallTime written = {}; // the time of the new version
        QByteArray delta = {}; // may be sent instead of `encoded`; see crdt/delta.h
    };
    // Applies the edit with a new dot of this node, and calls done when it is durable. Returns
    // PreconditionFailed, and writes nothing, if the latest set, durable or not, does not meet the
    // precondition.
    void mint(const Key& key, Edit edit, std::function<void(Result<Minted>)> done);
    // The same for a key of which this node is not a replica: stores the set as a hint for its owner.
    void mintAsHint(NodeId owner, const Key& key, Edit edit, HintOrigin origin,
                    std::function<void(Result<Minted>)> done);

    // Completes an earlier write that has minted its dot but missed its quorum. Returns `earlier` with the
    // key's current set once that is durable here, or in a hint if owner is given. Returns Conflict if the
    // set no longer knows the dot, because its successor has been reaped.
    void confirm(std::optional<NodeId> owner, const Key& key, Minted earlier, HintOrigin origin,
                 std::function<void(Result<Minted>)> done);

    struct Received {
        Key key;
        QByteArray set; // empty: nothing to merge
    };
    struct Merged {
        // Number of sets, from the first on, that are now durable, except the skipped ones.
        size_t complete = 0;
        // Indices of skipped sets, ascending: sets that cannot be read, and those that would make the merged
        // set larger than maxSetBytes. This node's own copy is unchanged.
        std::vector<size_t> skipped = {};
    };
    // Merges as many sets, from the first on, as fit into a batch of about mostBytes, at least one. Returns
    // Malformed if a key occurs twice. After an error nothing was merged.
    void mergeAll(const std::vector<Received>& received, std::function<void(Result<Merged>)> done,
                  qsizetype mostBytes = mostBytesMerged);
    // Sets a callback for sets that mergeAll() skips because they are too large.
    void onSkipped(std::function<void(const Key&, const Error&)> tell) { m_onSkipped = std::move(tell); }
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

    // Decodes a set from another node, or the set that a delta stands for. Returns Damaged, or
    // crdt::needsWholeSet() if the delta does not fit this node's latest copy.
    [[nodiscard]] Result<DecodedSet> receive(const Key& key, const QByteArray& setOrDelta);
    // Merges a set from another node. Calls done when the key's durable set includes it. Returns TooLarge if
    // the merged set would exceed maxSetBytes.
    void merge(const Key& key, const QByteArray& encoded, std::function<void(Result<void>)> done);
    void merge(const Key& key, const DecodedSet& received, std::function<void(Result<void>)> done);
    // The same for a set that the store holds already in another table, so that a full disk takes it.
    void mergeHeld(const Key& key, const QByteArray& encoded, std::function<void(Result<void>)> done);

    // Merges sets that one node has just minted, in one batch of the store. Nothing else may write to the
    // replica between the first add() and commit().
    class FreshWrites {
    public:
        // expected: number of sets.
        FreshWrites(Replica& replica, ActorId minter, size_t expected);
        // Returns false, and changes nothing, if the batch is full or has the key, or in any special case.
        // Use another batch then, or holdsLostDotsOf() and merge().
        [[nodiscard]] bool add(Slot at, const Key& key, const QByteArray& setOrDelta);
        // Calls done when the durable sets include all that were added.
        void commit(Store::WriteDone done);

    private:
        bool noteIfNew(const Key& key);
        bool replacesOwnCopy(Slot at, const Key& key, const QByteArray& encoded);

        Replica& m_replica;
        const ActorId m_minter;
        WriteBatch m_batch;
        std::bitset<8192> m_offered; // has a bit for the checksum of each key
        qsizetype m_bytes = 0;
    };

private:
    // The latest set of a key, on which the next one is based.
    struct Held {
        SiblingSet set;
        // The bytes on the disk differ (no checksums, or damaged), so the set must be written in any case.
        bool hasOtherBytes = false;
        bool isDamaged = false; // on the disk; see WriteBatch::ObjectChange::replacesDamaged
        bool wasUnsound = false;
        bool mayBeIndexed = false; // the ExpiryIndex may have entries for the key
        QByteArray encoded = {};   // of the set, if it is at hand
        QByteArray stored = {};    // from which latest() has decoded the set
    };
    [[nodiscard]] Result<Held> latest(Slot at, const Key& key);
    [[nodiscard]] Result<Held> latestWithHints(Slot at, const Key& key);
    [[nodiscard]] Result<QByteArray> read(Slot at, const Key& key);
    [[nodiscard]] Result<Held> replaceDamaged(Slot at, const Key& key);
    Result<QByteArray> usable(Slot at, const Key& key, const QByteArray& bytes);
    void foundUnsound(Slot at, const Key& key, Soundness how);
    void correctLabel(Slot at, const Key& key);
    void put(WriteBatch& batch, Slot at, const Key& key, const Held& held);
    // Leaves the result's set empty; it is held.set, without the mark of an incomplete set.
    Result<Minted> mintOnto(const Key& key, Held& held, Edit edit);
    // Returns Malformed if the context contains a dot of this actor that nobody has ever seen.
    [[nodiscard]] Result<void> checkContext(const Held& held, const VersionVector& context);
    // Returns Conflict if the write exceeds the limits for siblings and makes the set larger.
    [[nodiscard]] Result<void> checkBounds(Slot at, const Key& key, const SiblingSet& set,
                                           qsizetype encodedBytes);
    Result<DecodedSet> decodeReceived(const Key& key, const QByteArray& encoded);
    static Result<DecodedSet> rebuild(const Key& key, const QByteArray& delta, const Held& held);
    void mergeIn(WriteBatch batch, const Key& key, const Result<DecodedSet>& received, Store::WriteDone done);
    // Returns the size of the resulting set in bytes.
    [[nodiscard]] Result<qsizetype> addMerge(WriteBatch& batch, const Key& key,
                                             const Result<DecodedSet>& received);
    [[nodiscard]] Result<qsizetype> addMerge(WriteBatch& batch, Slot at, const Key& key,
                                             const DecodedSet& incoming, Held& held);
    static bool hasLostDotsOf(ActorId minter, const SiblingSet& known, const SiblingSet& fresh);
    // Returns a callback that reports the repaired records once the batch is durable.
    std::function<void(Result<void>)> noting(std::vector<Key> healed, std::function<void(Result<void>)> done);

    // A mint that is not durable yet.
    struct UnderWay {
        Key key;
        Edit edit;
        QByteArray before; // the key's encoded set before the mint; empty if it had none
        Minted minted;
        std::function<void(Result<Minted>)> done;
        std::optional<quint64> updated; // the checksum of the version that the edit updates, if a delta pays
        bool isStored = false;
    };
    using UnderWayList = std::list<UnderWay>;
    bool hasForgotten(const Key& key, const SiblingSet& held, const SiblingSet& seen);
    void mintStored(UnderWayList::iterator mint, const Result<void>& stored);
    void undoMints(const UnderWayList& mints);
    bool isOwn(ActorId actor) const { return actor == m_actor || (m_spares && m_spares->contains(actor)); }

    Store& m_store;
    HintStore& m_hints;
    const Clock& m_clock;
    size_t forget(const std::vector<Reaped>& keys, bool evenValues);
    void watch(const Key& key, size_t before, size_t after);

    Partitioner m_partitioner;
    const Prefetcher* m_prefetcher = nullptr;
    ActorId m_actor;
    std::optional<quint64> m_process;
    std::optional<SpareActors> m_spares; // of m_actor
    bool m_isSpent = false;
    std::function<void()> m_onSpentActor;
    std::function<bool(Slot)> m_mayLack;
    UnderWayList m_underWay;             // oldest first
    VersionHistory* m_history = nullptr; // null: superseded versions are not kept
    // Keys whose stored set contains a dot that setActor() will undo.
    QSet<Key> m_heldBack;
    std::vector<std::function<void()>> m_waiting; // mints that wait for a new actor
    std::optional<Error> m_whyNoActor;            // why there is no new actor yet
    quint64 m_counterFloor = 0;                   // largest counter of this node's reaped dots
    SiblingWatch m_siblings;
    IntegrityLog m_integrity;
    ExpiryIndex m_expiries{m_store, m_clock};
    std::vector<Key> m_healed; // keys that the current batch repairs
    qsizetype m_maxSetBytes = maxSetBytes;
    qsizetype m_leastDeltaSaving = 0;
    std::function<void(const Key&, const Error&)> m_onSkipped;
    std::function<void(const Key&, size_t)> m_onManySiblings;
};

} // namespace ringmaster
