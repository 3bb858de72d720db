// SPDX-License-Identifier: GPL-3.0-or-later
// Records when each value with a TTL is due on this node, and finds the due ones without reading others.
//
// This node counts a TTL on its own wall clock, from the moment at which it first stored the value. So it
// does not matter how far the clocks of the nodes are apart, and a copy that arrives late is due late.
//
// The index lives in SideTable::Expiry, and changes in the same batch as the key's set. Keys without a TTL
// have no entries. Each other key has these:
//
//   'k', key          the time below, and (actor, counter, due time)... of its values with a TTL
//   't', time, key    a zero byte. time: when a delete can first remove one of these values (planExpiry)
//
// A renewal begins the count anew. In the first entry, (stamp, 0) then follows the value that it has renewed.
//
// If the only such value of a key becomes due later, its second entry stays at the earlier time, and
// dueKeys() moves it when that has come. So a value that is renewed again and again changes only its first
// entry.
//
// An entry that cannot be read counts as missing. Its values are then not due, until update() counts anew.
#pragma once

#include "nodecore/base/env/clock.h"
#include "nodecore/engine/storage/store.h"
#include "nodecore/engine/version/expiry.h"

#include <functional>
#include <map>

namespace ringmaster {

class ExpiryIndex {
public:
    // A copy is due at most this long after both its arrival and the expiry that its version names. Otherwise
    // each move to another node would keep a value with a TTL of a year for another year.
    static constexpr Ttl longestDelay = std::chrono::days(30);

    // Both must outlive this object.
    ExpiryIndex(Store& store, const Clock& clock)
        : m_store(store)
        , m_clock(clock)
    {}

    // Sets a callback that runs when update() gives a key a due time.
    void onScheduled(std::function<void()> tell) { m_onScheduled = std::move(tell); }

    // Adds to the batch what makes the key's entries fit its new set; nothing if they fit already. At most
    // once per key and batch. A value that is in the index keeps its due time, unless counting anew gives an
    // earlier one because the clock was set back. mayBeIndexed: false saves a read.
    void update(WriteBatch& batch, const Key& key, const SiblingSet& set, bool mayBeIndexed = true);
    // The same for an empty batch, and restores a second entry that damage has removed.
    void mend(WriteBatch& batch, const Key& key, const SiblingSet& set);

    // Returns the dots of the key's values whose TTL is over, ascending.
    std::vector<Dot> dueValuesOf(const Key& key) const;

    // False also if the version has a renewal that this node has not stored.
    bool isDue(const Key& key, const Sibling& version) const;

    struct Page {
        std::vector<Key> keys;          // that have a due value which a delete can remove; longest due first
        std::vector<QByteArray> places; // for each key: the `after` that continues behind it
        QByteArray next;                // the `after` of the next page; empty: no further key is due now
        bool isEnd = false;             // no further key will be due later
    };
    // Returns at most `most` keys, and perhaps none before a next page. after: empty for the first page.
    // Reads no sets.
    [[nodiscard]] Result<Page> dueKeys(const QByteArray& after, int most);
    // Returns when the key at one of the places of a page became due.
    static WallTime dueTimeAt(const QByteArray& place);
    // Adds the removal of a place that dueKeys() has returned, if damage has left it behind.
    void removeIfStale(WriteBatch& batch, const Key& key, const QByteArray& place) const;

    // Rehearsals; see Preloader. The last returns the keys that dueKeys() may.
    static void rehearseKey(StoreReader& reader, const Key& key);
    static void rehearseMend(StoreReader& reader, const Key& key);
    std::vector<Key> rehearseDueKeys(StoreReader& reader, const QByteArray& after, int most) const;

private:
    struct Entry {
        std::optional<WallTime> first; // the time in the name of the key's second entry
        std::map<Dot, WallTime> due;
        std::map<Dot, Stamp> renewals; // from which due times were counted
        bool counts(const Sibling& version) const;
        std::optional<WallTime> soleDue() const;
        QByteArray encoded() const;
        friend bool operator==(const Entry&, const Entry&) = default;
    };

    static Entry entryOf(StoreReader& reader, const Key& key);
    Result<SidePage> entriesByTime(StoreReader& reader, const QByteArray& after, int most) const;
    Page duePartOf(const SidePage& found) const;
    Entry entryFor(const SiblingSet& set, const Entry& before) const;
    void replace(WriteBatch& batch, const Key& key, const Entry& before, const Entry& after);
    void schedule(WriteBatch& batch, const QByteArray& place);
    Page withoutRenewed(const Page& page);
    void noteEmptyUpTo(const QByteArray& name);

    Store& m_store;
    const Clock& m_clock;
    std::function<void()> m_onScheduled;
    // All entries by time have later names. It saves the store from passing removed ones again and again.
    QByteArray m_emptyUpTo;
    QByteArray m_exactUpTo; // the entries by time up to this name have their keys' true times
};

} // namespace ringmaster
