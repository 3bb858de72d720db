// SPDX-License-Identifier: GPL-3.0-or-later
// What clients can do with one key, given the state of its primaries and of the rest of the ring. Pure.
//
// These rules predict what the operations in engine/request and engine/strict do. Every statement about
// availability, in the API, in ringctl and in the window, is made from them.
#pragma once

#include "nodecore/engine/ring/reach/member_reach.h"

namespace ringmaster {

struct Quorums {
    int read = 0;
    int write = 0;
};

// How many of some nodes are able to do what. Each count is a part of `up`.
struct Headcount {
    int up = 0;
    int withValues = 0; // have not lost their disks
    int complete = 0;   // are not being refilled, so they can prove that a key is absent
    int writers = 0;    // take writes
    int hintTakers = 0; // take writes, also as fallbacks
    int voters = 0;     // vote on strict keys
    int writingVoters = 0;

    // Counts the member as one node that is up.
    static Headcount of(const MemberReach& member);

    Headcount& operator+=(const Headcount& other);
    Headcount& operator-=(const Headcount& other);
};

struct KeyAccess {
    bool canRead = false;  // a stored value
    bool canWrite = false; // a value; a full disk still takes deletes
    // A listing of the key's range is complete, and a read can report the key as absent.
    bool canList = false;
    // canRead holds only once a refill has copied the key.
    bool readAwaitsRefill = false;
    bool primariesCanRead = false; // for requests with sloppy=false
    bool primariesCanWrite = false;
    bool canReadStrict = false; // if the key has a strict prefix
    bool canWriteStrict = false;
};

// The nodes that serve one key.
struct KeyNodes {
    int replicas = 0; // its primaries, reachable or not
    Headcount primaries;
    Headcount ring; // all nodes with tokens, including the primaries

    KeyNodes withoutPrimary(const Headcount& lost) const;
    KeyNodes withoutFallback(const Headcount& lost) const;
    KeyAccess access(const Quorums& quorums) const;
};

} // namespace ringmaster
