// SPDX-License-Identifier: GPL-3.0-or-later
// Numbers the rounds in which tombstones are reaped, so that the members can recognise a store that missed
// one.
//
// Such a store may hold a value whose tombstone is gone everywhere else. Every member votes in every round,
// and stores the round's number before its second vote. The number is larger than any that a member knew at
// its first vote. So a store may hold reaped values only if its votedRound() is less than the reapedRound()
// of another store, whether it is a backup, a snapshot, or a folder that was away while another one ran.
//
// Numbers only rise. The accessors include changes that are still being written.
#pragma once

#include "nodecore/engine/storage/store.h"

namespace ringmaster {

class ReapRounds {
public:
    // The store must outlive this object, and must not run callbacks after it is destroyed.
    explicit ReapRounds(Store& store)
        : m_store(store)
    {}

    // Returns Damaged if the stored numbers cannot be read.
    [[nodiscard]] Result<void> load();

    // True if rounds had numbers when this store was last open. Otherwise the store may have missed rounds
    // that no number shows.
    bool wasNumbered() const { return m_wasNumbered; }
    // The highest round that anybody has proposed, as far as this store knows.
    quint64 highestRound() const { return m_highest; }
    quint64 votedRound() const { return m_voted; }
    // The highest round that is known to have all votes.
    quint64 reapedRound() const { return m_reaped; }

    // A leader stores a number before it asks with it, and votes last. So no number is used again after a
    // round in which only one store voted, even if that store is taken away.
    void propose(quint64 round, Store::WriteDone done);
    void vote(quint64 round, Store::WriteDone done);
    // Call this before a tombstone of the round is removed.
    void noteReaped(quint64 round);
    // Takes the numbers of another store as if this one had voted with it. Only for a store that holds
    // nothing older than those rounds.
    void adopt(quint64 voted, quint64 reaped);
    // Call this periodically while the node has peers. Stores the numbers unless they are stored.
    void keepStored();

private:
    void store(Store::WriteDone done);

    Store& m_store;
    quint64 m_highest = 0;
    quint64 m_voted = 0;
    quint64 m_reaped = 0;
    bool m_wasNumbered = false;
    bool m_isStored = false; // or being written
};

} // namespace ringmaster
