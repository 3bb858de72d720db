// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the copies of a key directly from the disks of a run.
#pragma once

#include "tests/sim/judges.h"
#include "tests/support/virtual_cluster.h"

#include <set>

namespace ringmaster::sim {

// One copy of a key on a disk, as a replica or as a hint.
struct Copy {
    int node = 0;
    NodeId owner; // the node itself, or for a hint the replica that misses the write
    bool isHint = false;
    SiblingSet set;
};

// Decodes a stored set, even if some values are damaged. Returns nothing if it cannot be decoded.
std::optional<SiblingSet> readSet(const Key& key, const QByteArray& bytes);

// The copies on all disks, including those of stopped nodes. Skips unreadable copies.
std::vector<Copy> durableCopies(VirtualCluster& cluster, const Key& key);

Label labelOf(const Sibling& sibling);
// True if the set contains or supersedes the write.
bool hasSeen(const SiblingSet& set, Label dot);
bool hasSeenAll(const SiblingSet& set, const SiblingSet& other);
// True if another node has a durable copy that covers everything in this node's copy, and will keep it if
// this node's copy is damaged now. A tombstone may be reaped once this node has given its second vote.
bool isHeldElsewhere(VirtualCluster& cluster, int node, const Key& key);

// The number of copies of a write. A hint and the copy of its owner count as one.
int distinctCopies(const std::vector<Copy>& copies, Label dot);

} // namespace ringmaster::sim
