// SPDX-License-Identifier: GPL-3.0-or-later
// The hash trees of two replicas along the path to one slot, and the keys below a branch. Pure.
//
// Level 0 is the root, and HashTree::leafLevel a single slot. A slot's four hexadecimal digits say which
// child its path takes on the levels 1 to 4.
#pragma once

#include "nodecore/client/inspection/replica_views.h"
#include "nodecore/engine/ring/hash_ring.h"

namespace ringmaster {

// level: 1 to leafLevel.
int childOnPath(Slot slot, int level);
// Returns the first slot below another child on this level.
Slot throughChild(Slot slot, int level, int child);
// Returns the slots below the slot's ancestor on this level.
SlotRange slotsBelow(Slot slot, int level);

struct TreePair {
    Slot slot;
    std::array<ClientTreePath, 2> paths;

    // Of the children on this level, 1 to leafLevel.
    const ClientTreePath::Branch& child(size_t side, int level, int index) const;
    bool differs(int level, int index) const;
    // The branch on the path itself, 0 to leafLevel.
    const ClientTreePath::Branch& onPath(size_t side, int level) const;
    bool differsOnPath(int level) const { return onPath(0, level) != onPath(1, level); }

    // Returns the first child that differs, else the first one with objects, else 0.
    int mostTellingChild(int level) const;
};

struct TreePlace {
    Slot slot;
    int level = 0;
    friend bool operator==(TreePlace, TreePlace) = default;
};

// Returns the first branch after the path that differs; the root if there is none.
TreePlace nextDifference(const TreePair& trees);

// One replica's listing of some slots.
struct CopyListing {
    QList<ClientCopy> copies; // by slot and key
    bool isComplete = true;
};

struct ComparedKey {
    enum class Verdict : quint8 {
        Equal,
        FirstIsBehind,
        SecondIsBehind,
        BothAreBehind, // each lacks a version that the other one has seen
        OtherBytes,    // the same versions in another encoding
        Unreadable,    // one of the copies is damaged
    };
    QByteArray key;
    Slot slot;
    std::array<ClientCopy, 2> copies = {}; // without siblings where a replica lacks the key
    Verdict verdict = Verdict::Equal;
};

// Returns the keys that differ first. Leaves out keys beyond the end of an incomplete listing.
QList<ComparedKey> comparedKeys(const std::array<CopyListing, 2>& listings);

} // namespace ringmaster
