// SPDX-License-Identifier: GPL-3.0-or-later
// How many slots of a ring can be read, written and listed while some members cannot be asked. Applies the
// rules of key_access.h to each range. Pure.
#pragma once

#include "nodecore/engine/ring/hash_ring.h"
#include "nodecore/engine/ring/reach/key_access.h"

#include <span>

namespace ringmaster {

struct ReachableMembers {
    // By the member's index in the caller's list; all zero for a member that is down or has no tokens. One
    // more index stands for nodes of the ring that are not in the list; these are never reachable.
    std::vector<Headcount> members;
    Headcount ring; // their sum
    bool hasStrictKeys = false;
};

// Numbers of slots, out of slotCount.
struct SlotLosses {
    int unreadable = 0; // their values cannot be read
    int unwritable = 0;
    int unlistable = 0;         // listings may miss keys, and nobody can prove that a key is absent
    int awaitingRefill = 0;     // a value can be read only once a refill has copied it
    int strictlyUnreadable = 0; // for requests with sloppy=false
    int strictlyUnwritable = 0;
    int stoodIn = 0; // can be read and written, but only with fallbacks
    // Both are 0 in a cluster without strict keys. The second includes the first.
    int strictKeysUnreadable = 0;
    int strictKeysUnwritable = 0;

    bool servesOrdinaryKeys() const { return unreadable == 0 && unwritable == 0; }
    bool servesAllKeys() const { return servesOrdinaryKeys() && strictKeysUnwritable == 0; }
    friend bool operator==(const SlotLosses&, const SlotLosses&) = default;
};

// The numbers of slots in which requests succeed now, and would fail after a loss.
struct StoppedSlots {
    int reads = 0; // of ordinary keys
    int writes = 0;
    int strictKeys = 0; // their reads or their writes

    // For one range of `slots` slots.
    static StoppedSlots between(const KeyAccess& now, const KeyAccess& then, int slots);

    bool areNone() const { return reads == 0 && writes == 0 && strictKeys == 0; }
    StoppedSlots& operator+=(const StoppedSlots& other);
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
    // Returns indices into ReachableMembers::members.
    std::span<const size_t> primariesOf(size_t range) const
    {
        return {m_primaries.data() + range * m_width, m_width};
    }
    // Sorts the primaries of each range, and unites ranges with the same primaries. This takes longer than
    // judging all ranges a few times.
    void unite();

    // ifUnknown: whether members in an unknown state count as up.
    ReachableMembers reachable(const std::vector<MemberReach>& members, bool ifUnknown = false) const;
    KeyNodes nodesOf(size_t range, const ReachableMembers& reachable) const;
    SlotLosses losses(const ReachableMembers& reachable, const Quorums& quorums) const;
    // Returns whether the range's values can be read and written, also those of strict keys.
    bool isServed(size_t range, const ReachableMembers& reachable, const Quorums& quorums) const;
    // Returns for each member what its loss alone would stop.
    std::vector<StoppedSlots> stoppedWithoutEach(const ReachableMembers& reachable,
                                                 const Quorums& quorums) const;

private:
    size_t m_width = 0;              // primaries of each range
    std::vector<size_t> m_primaries; // indices into the members; their number for an unknown node
    std::vector<int> m_slots;        // parallel to the ranges
    std::vector<size_t> m_onRing;    // indices of the members with tokens
};

} // namespace ringmaster
