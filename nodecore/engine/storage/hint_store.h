// SPDX-License-Identifier: GPL-3.0-or-later
// Hints: sibling sets that this node keeps for unreachable members. Durable, limited in number and size,
// sorted by age.
//
// A hint consists of an owner, a key and a sibling set. A newer hint for the same owner and key includes the
// older one, which is deleted once the newer one is durable. An index of all hints is in memory (about 100
// bytes each); the sets are in the store's side table, under the hint's number.
//
// Each read verifies the hint. A damaged hint is neither delivered nor shown, and reads of its key fail until
// it is dropped (dropDamaged()).
#pragma once

#include "nodecore/engine/storage/hinted_values.h"
#include "nodecore/engine/storage/integrity_log.h"
#include "nodecore/engine/storage/store.h"
#include "nodecore/engine/version/sibling_set.h"

#include <QHash>

#include <functional>
#include <map>
#include <set>

namespace ringmaster {

// The request that left a hint and its coordinator, which is informed when the hint is delivered.
struct HintOrigin {
    NodeId coordinator;
    quint64 trace = 0; // 0: nobody has to be informed
    friend bool operator==(const HintOrigin&, const HintOrigin&) = default;
};

struct HintLimits {
    quint64 hints = 250'000;              // their index takes about 50 MB
    quint64 bytes = 256ULL * 1024 * 1024; // keys and sets
};

class HintStore {
public:
    using HintNumber = quint64; // ascending with time, so smaller numbers are older

    struct Hint {
        HintNumber number = 0;
        NodeId owner;
        Slot slot;
        Key key;
        QByteArray set;
        std::vector<HintOrigin> origins; // the latest ones
    };
    struct Tally {
        quint64 hints = 0;
        quint64 bytes = 0;
    };

    explicit HintStore(Store& store, HintLimits limits = {});

    // Damaged hints are reported to this log, which must outlive this object.
    void reportTo(IntegrityLog& integrity) { m_integrity = &integrity; }
    // Reads the index from the store. Call this once, before any other function.
    [[nodiscard]] Result<void> load();

    // True if there are damaged hints. They may contain dots that this node's actor has minted, so replace
    // the actor before you drop them.
    bool hasDamaged() const { return !m_damaged.empty(); }
    // The part of a damaged hint that can still be trusted: the entries of actors whose versions are all
    // sound.
    struct Saved {
        QByteArray name; // name of the damaged hint in the side table
        Key key;
        QByteArray set;
    };
    std::vector<Saved> savedOfDamaged() const;
    // Deletes damaged hints. Call this when the sets in `saved` are stored elsewhere. Damaged hints without a
    // trusted part are deleted too.
    void dropDamaged(const std::vector<Saved>& saved);
    // Reads and verifies the hint with the smallest number above `after`, for the scrubber. Returns nothing
    // if there is none.
    std::optional<HintNumber> inspectNext(HintNumber after);

    // Stores a set for its owner; calls done after the commit. Returns Unavailable if a limit is reached.
    void keep(NodeId owner, Slot slot, const Key& key, const QByteArray& set, HintOrigin origin,
              std::function<void(Result<void>)> done);

    // True if the number of hints is at its limit, or if keep() has refused a set for its size and no hint
    // was added or deleted since.
    bool isFull() const { return m_total.hints >= m_limits.hints || m_hasRefused; }

    // Return the merged sets of all hints for this key, usually an empty set. The durable set may be shown;
    // the latest one is the basis of the next write.
    [[nodiscard]] Result<SiblingSet> durableFor(const Key& key) { return heldFor(key, true); }
    [[nodiscard]] Result<SiblingSet> latestFor(const Key& key) { return heldFor(key, false); }
    // How much these two would have to read.
    qsizetype bytesFor(const Key& key) const;
    bool isEmpty() const { return m_index.empty(); }
    // Of all hints, durable or not.
    HintedValues& values() { return m_values; }
    struct Place {
        Slot slot;
        Key key;
    };
    // Returns the keys of durable hints from the cursor to the end of slot `last`, sorted by (slot, key),
    // without duplicates. Returns at least `enough` keys if there are as many, and only complete slots.
    std::vector<Place> keysIn(const ObjectCursor& from, Slot last, size_t enough) const;
    // True if there are no hints, and none can return after a crash.
    bool isEmptyForGood() const { return m_index.empty() && m_leaving.isEmpty() && m_damaged.empty(); }
    // True if there is a hint for this key, whoever its owner is. A hint counts from keep() until its
    // deletion is durable, because a crash before that brings it back.
    bool holds(const Key& key) const;
    // Returns the numbers of all hints that holds() counts, if each is durable and its set has this
    // recordHash.
    std::optional<std::vector<HintNumber>> numbersIfAllAre(const Key& key, quint64 hash);

    // Returns the oldest durable hints of the owner, at most `most` and about mostBytes, except those for
    // which isLeftOut returns true.
    [[nodiscard]] Result<std::vector<Hint>> oldest(NodeId owner, size_t most, qsizetype mostBytes,
                                                   const std::function<bool(HintNumber)>& isLeftOut = {});
    // Deletes hints that their owner is known to hold. Hints that a newer one has replaced meanwhile are
    // already gone. If the store refuses, all of them are kept.
    void forget(const std::vector<HintNumber>& numbers, std::function<void(Result<void>)> done);

    // Rehearsals (see Preloader) of any use of the key's hints, of reading those of keysIn(), and of `most`
    // calls of inspectNext().
    void rehearseKey(StoreReader& reader, const Key& key) const;
    void rehearseKeysIn(StoreReader& reader, const PrefixScan& range) const;
    void rehearseInspection(StoreReader& reader, HintNumber after, int most) const;
    // The same for oldest(). Returns the keys of these hints.
    std::vector<Key> rehearseOldest(StoreReader& reader, NodeId owner, size_t most, qsizetype mostBytes,
                                    const std::function<bool(HintNumber)>& isLeftOut) const;

    // All owners that have hints.
    const std::map<NodeId, Tally>& owed() const { return m_owed; }
    Tally total() const { return m_total; }

    // Decodes an entry of SideTable::Hints.
    [[nodiscard]] static Result<Hint> decode(const SideEntry& entry);

private:
    struct Entry {
        NodeId owner;
        Slot slot;
        Key key;
        quint64 bytes = 0;
        bool durable = false;
    };
    void insert(HintNumber number, Entry entry, const QByteArray& set);
    void erase(HintNumber number);
    // True if the store has refused this hint but has not run its callback yet.
    bool isRefused(HintNumber number) const;
    std::optional<HintNumber> newestOf(NodeId owner, const Key& key) const;
    // Returns Damaged if the hint cannot be read or a checksum is wrong.
    Result<Hint> read(HintNumber number);
    void foundDamaged(const SideEntry& entry, const QString& what);
    Result<SiblingSet> heldFor(const Key& key, bool durableOnly);
    Result<Hint> mergedWithOlder(NodeId owner, const Key& key, const QByteArray& set);

    Store& m_store;
    HintLimits m_limits;
    std::map<HintNumber, Entry> m_index;
    std::map<Key, std::vector<HintNumber>> m_byKey;
    std::map<Slot, std::vector<HintNumber>> m_bySlot;
    HintedValues m_values;
    QHash<Key, int> m_leaving; // number of the key's hints whose deletion is not durable yet
    std::map<NodeId, std::set<HintNumber>> m_byOwner;
    std::map<NodeId, Tally> m_owed;
    Tally m_total;
    bool m_hasRefused = false;
    HintNumber m_last = 0;
    std::map<QByteArray, std::optional<Saved>> m_damaged; // by name in the side table
    IntegrityLog* m_integrity = nullptr;
};

} // namespace ringmaster
