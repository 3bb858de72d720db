// SPDX-License-Identifier: GPL-3.0-or-later
// Dots and version vectors.
//
// A dot (actor, counter) names one write. A version vector contains a counter for each actor and covers all
// dots of that actor up to this counter. As a client's context it describes what a read has seen and what a
// write replaces.
#pragma once

#include "nodecore/base/types.h"

#include <utility>
#include <vector>

namespace ringmaster {

struct Dot {
    ActorId actor;
    quint64 counter = 0;
    friend auto operator<=>(const Dot&, const Dot&) = default;
};

class VersionVector {
public:
    struct Entry {
        ActorId actor;
        quint64 counter = 0;
        // Time at which the actor minted this counter. Only for trimming, never for ordering.
        WallTime minted;
        friend bool operator==(const Entry&, const Entry&) = default;
    };

    // Ascending by actor, one entry per actor, counters above 0.
    const std::vector<Entry>& entries() const& { return m_entries; }
    std::vector<Entry> entries() && { return std::move(m_entries); } // keeps loops over a temporary safe
    bool isEmpty() const { return m_entries.empty(); }

    quint64 counterOf(ActorId actor) const; // 0 if the actor is unknown
    bool covers(Dot dot) const { return dot.counter <= counterOf(dot.actor); }
    // Returns true if this vector covers everything that `other` covers.
    bool descends(const VersionVector& other) const;

    // Keeps the larger counter, and the later time if the counters are equal.
    void raise(ActorId actor, quint64 counter, WallTime minted = {});
    void merge(const VersionVector& other);

    // Returns a vector of at most maxEntries entries. Drops those with the oldest times first (for equal
    // times, the smaller actor first), but never those of actors in `needed` (ascending), even if more than
    // maxEntries remain. A trimmed context covers less: it may leave an unnecessary sibling, but loses
    // nothing.
    VersionVector trimmed(size_t maxEntries, const std::vector<ActorId>& needed) const;

    friend bool operator==(const VersionVector&, const VersionVector&) = default;

private:
    std::vector<Entry> m_entries;
};

} // namespace ringmaster
