// SPDX-License-Identifier: GPL-3.0-or-later
// Decides how a coordinator learns what a write must replace.
//
// An overwrite, an update of a counter, a set or a map, and a condition all depend on the key's earlier
// writes, and any primary may have coordinated those. N - W + 1 complete primaries include one that has each
// of them. So before it mints, the coordinator takes the cheapest of these steps that suffices:
//
// - None, if the primary that has forwarded the write has the same clock, and two primaries are enough.
// - It compares its clock with those of the fastest primaries, in a batch.
// - If a clock differs, or after signs of a failure, it reads the key from all who may hold it
//   (prior_read_operation.h). The mint merges the result into the own copy.
#pragma once

#include "nodecore/engine/request/missed_writes.h"
#include "nodecore/engine/request/operation.h"

#include <QSet>

#include <deque>
#include <memory>
#include <utility>

namespace ringmaster {

struct CatchUp {
    enum class Step : quint8 { None, CompareClocks, Read };
    Step step = Step::None;
    // Without the primaries' answers the write could remove too little or too much, or count twice.
    bool isRequired = false;
    int primaries = 0;       // that have to agree, this node included
    quint64 clockDigest = 0; // of the own copy
};
CatchUp catchUpFor(const OperationPorts& ports, const MissedWrites& missed, const PutRequest& write);

// True if a node may hold a write of the key that this node has not heard of.
bool hasSignsOfFailure(const OperationPorts& ports, const MissedWrites& missed, const PutRequest& write);

// True if an ordinary read of the write's key may miss a write that a reachable node has.
bool mustAskEveryone(const OperationPorts& ports, const MissedWrites& missed, const PutRequest& write);
// The same for a read on any node.
bool mustAskEveryone(const OperationPorts& ports, const GetRequest& read);

// Returns the own copy if the write's condition needs no further read: the copy has all that the write's own
// read has found, and meets the condition.
std::optional<SiblingSet> copyInPlaceOfRead(const OperationPorts& ports, const MissedWrites& missed,
                                            const PutRequest& write);

wire::ForwarderView forwarderViewOf(const OperationPorts& ports, const MissedWrites& missed,
                                    const PutRequest& write, NodeId coordinator);

// N - W + 1 for a key with that many primaries.
int overlappingPrimaries(size_t primaries, const Replication& replication);

// Knows the keys whose sets wait in memory for their writes. Such a key must not be reaped.
class PriorReads {
public:
    std::shared_ptr<const SiblingSet> add(const Key& key, const SiblingSet& read);
    void addKeysTo(QSet<Key>& keys) const;

private:
    std::deque<std::pair<Key, std::weak_ptr<const SiblingSet>>> m_reads; // oldest first
};

} // namespace ringmaster
