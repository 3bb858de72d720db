// SPDX-License-Identifier: GPL-3.0-or-later
// A write can remove from a counter, a set or a map only what the minting replica holds. So the coordinator
// sometimes reads the key first, and the mint merges the result into its own copy.
#pragma once

#include "nodecore/engine/request/operation.h"

#include <QSet>

#include <deque>
#include <memory>
#include <utility>

namespace ringmaster {

enum class CatchUp : quint8 {
    Needless,
    Wanted,   // the write goes on if the read fails
    Required, // the write could remove too little or too much, or count twice
};
CatchUp catchUpFor(const OperationPorts& ports, const PutRequest& write);

RequestFailure notCaughtUp(RequestFailure ofRead);

// Knows the keys whose sets wait in memory for their writes. Such a key must not be reaped.
class PriorReads {
public:
    std::shared_ptr<const SiblingSet> add(const Key& key, const SiblingSet& read);
    void addKeysTo(QSet<Key>& keys) const;

private:
    std::deque<std::pair<Key, std::weak_ptr<const SiblingSet>>> m_reads; // oldest first
};

} // namespace ringmaster
