// SPDX-License-Identifier: GPL-3.0-or-later
// What a slide explains beside its ring. Plain values; all texts are safe to display.
#pragma once

#include "ui/widgets/clocks/shown_clock.h"
#include "ui/widgets/ring/ring_picture.h"

#include <variant>

namespace ringmaster {

// The versions of a key, each after those that its writer had read.
struct FamilyTree {
    struct Version {
        QString value;
        ShownClock clock;
        bool isReplaced = false;
        int generation = 0;      // its row, from 0
        QList<int> parents = {}; // indices of the versions that it has replaced
        friend bool operator==(const Version&, const Version&) = default;
    };

    QString key;
    QList<Version> versions = {};
    qsizetype leftOut = 0; // earlier versions
    friend bool operator==(const FamilyTree&, const FamilyTree&) = default;
};

// The way from a key to its nodes.
struct KeyWalk {
    enum class Stage { Hash, Tokens, Nodes };
    struct Token {
        Slot slot;
        QString node;
        int hue = 0;
        int copy = 0;        // its node's place in the preference list, from 1; 0 if it adds no replica
        QString remark = {}; // what the walk does there; empty if it does not come by
        friend bool operator==(const Token&, const Token&) = default;
    };

    Stage stage = Stage::Hash;
    QString key;
    QString digest = {}; // hexadecimal MD5; empty unless the slot is its beginning
    Slot slot = {};
    QList<Token> tokens = {}; // all of a small ring, otherwise those around the key; clockwise
    qsizetype tokensBeforeKey = 0;
    friend bool operator==(const KeyWalk&, const KeyWalk&) = default;
};

// The copies that a new node has taken over.
struct RingMoves {
    struct Giver {
        QString node;
        int hue = 0;
        double share = 0; // of all keys
        friend bool operator==(const Giver&, const Giver&) = default;
    };

    QString node;
    int hue = 0;
    QList<SlotRange> ranges = {};
    QList<Giver> givers = {};
    friend bool operator==(const RingMoves&, const RingMoves&) = default;
};

// The hash trees of two replicas, compared along the path to a key.
struct TreeComparison {
    struct Level {
        QList<bool> differs; // for each branch
        int onPath = 0;
        friend bool operator==(const Level&, const Level&) = default;
    };

    QStringList nodes;
    QString key;
    QList<Level> levels = {}; // the root first; none if a node has not answered
    friend bool operator==(const TreeComparison&, const TreeComparison&) = default;
};

using SlideBoard = std::variant<std::monostate, FamilyTree, KeyWalk, RingMoves, TreeComparison>;

} // namespace ringmaster
