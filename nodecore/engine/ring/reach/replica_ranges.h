// SPDX-License-Identifier: GPL-3.0-or-later
// How many slots of a ring can be read and written while some members cannot be asked. Pure.
//
// Quorums are sloppy: if a primary is unreachable or accepts no writes, the next node on the ring replaces
// it. So
// - a key can be written if W nodes of the ring are reachable and accept writes. A node at its limit for
//   hints counts only for the keys of which it is a primary;
// - a stored value can be read if R nodes of the ring are reachable, including at least one primary;
// - a key can be reported as absent if R of its primaries are reachable.
// A strict request (sloppy=false) needs R or W reachable primaries.
#pragma once

#include "nodecore/engine/ring/hash_ring.h"
#include "nodecore/engine/ring/reach/member_reach.h"

namespace ringmaster {

struct Quorums {
    int read = 0;
    int write = 0;
};

// The members that can be asked, by their index in the caller's list. One more index stands for nodes of the
// ring that are not in the list; these are never reachable.
struct ReachableMembers {
    std::vector<char> toRead;
    std::vector<char> withValues; // subset of toRead: not emptied
    std::vector<char> toWrite;
    std::vector<char> toHint; // subset of toWrite
    int readers = 0;
    int writers = 0;
    int hintTakers = 0;

    // Returns the number of members that can store a write of the range with these primaries.
    template <class Primary>
    int writersFor(Primary first, Primary last) const
    {
        int count = hintTakers;
        for (; first != last; ++first)
            count += toWrite[*first] - toHint[*first];
        return count;
    }
};

// Numbers of slots, out of slotCount.
struct SlotLosses {
    int unreadable = 0; // their values cannot be read
    int unwritable = 0;
    int strictlyUnreadable = 0; // for requests with sloppy=false
    int strictlyUnwritable = 0;
    int stoodIn = 0;    // can be read and written, but only with fallbacks
    int unprovable = 0; // subset of stoodIn: nobody can prove that a key is absent

    bool areNone() const { return unreadable == 0 && unwritable == 0; }
    friend bool operator==(const SlotLosses&, const SlotLosses&) = default;
};

// The primaries of each token's range: all its slots become readable or unreadable together. Prepare it once
// to judge many sets of reachable members. A large ring has tens of thousands of tokens, so plain arrays
// store them.
class ReplicaRanges {
public:
    // members: those that are passed to the functions below, in this order.
    ReplicaRanges(const HashRing& ring, const std::vector<MemberReach>& members);

    bool isEmpty() const { return m_slots.empty() || m_width == 0; }
    size_t size() const { return m_slots.size(); }
    int slots(size_t range) const { return m_slots[range]; }
    // Sorts the primaries of each range, and unites ranges with the same primaries. This takes longer than
    // judging all ranges a few times.
    void unite();

    // ifUnknown: whether members in an unknown state count as up.
    ReachableMembers reachable(const std::vector<MemberReach>& members, bool ifUnknown = false) const;
    SlotLosses losses(const ReachableMembers& reachable, const Quorums& quorums) const;
    // Returns whether the range's values can be read and written.
    bool isServed(size_t range, const ReachableMembers& reachable, const Quorums& quorums) const;

    // Calls visit(first, last, slots) for each range: iterators over the indices of its primaries.
    template <class Visitor>
    void each(Visitor visit) const
    {
        for (size_t i = 0; i < m_slots.size(); ++i)
            visit(primariesOf(i), primariesOf(i + 1), m_slots[i]);
    }

private:
    using Primary = std::vector<size_t>::const_iterator;
    Primary primariesOf(size_t range) const
    {
        return m_primaries.begin() + static_cast<std::ptrdiff_t>(range * m_width);
    }

    size_t m_width = 0;              // primaries of each range
    std::vector<size_t> m_primaries; // indices into the members; their number for an unknown node
    std::vector<int> m_slots;        // parallel to the ranges
    std::vector<size_t> m_onRing;    // indices of the members with tokens
};

} // namespace ringmaster
