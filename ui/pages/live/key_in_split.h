// SPDX-License-Identifier: GPL-3.0-or-later
// What the live page needs to know to write one key on both sides of a split.
#pragma once

#include "ui/session/session.h"

namespace ringmaster {

// False while a node still waits for answers from another side, so that requests through it may fail.
bool allKnowOfSplit(const ClusterFacts& facts);

// Returns the indices of the sides that have a version which another side lacks, and which outlasts a heal.
QList<int> sidesWithNews(const Session& session);

// Returns nothing unless the key holds only a counter, a set or a map.
std::optional<crdt::Type> mergingKindOf(const KeyProbe& key);
// The value of a version on one line: "milk", "3 members" or "tombstone".
QString valueWords(const ClientSibling& version);
// The same for a version that a node holds.
QString copyWords(const ClientSibling& copy, const KeyProbe& key);

// Leads to two versions of the selected key with one ancestor: names the side to write on next.
class SplitGuide {
public:
    // Call after each change of the facts or the selection.
    void follow(const Session& session);
    // Returns an index into the sides. Returns nothing if two sides have written, or if the key is not
    // suitable.
    std::optional<int> nextSide(const Session& session) const;

private:
    std::optional<Key> m_key;
    QString m_firstDot; // of the key's version when it was first seen in this split
};

} // namespace ringmaster
