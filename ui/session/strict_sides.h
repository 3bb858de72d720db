// SPDX-License-Identifier: GPL-3.0-or-later
// Which side of the network can decide a request for a strict key: the side with a majority of the key's
// primaries. A cluster that is not split has one side.
#pragma once

#include "nodecore/engine/version/kinds.h"
#include "ui/session/cluster_facts.h"

#include <QStringList>

namespace ringmaster {

class ClusterSource;
class NodeClient;

bool isStrict(const ClusterFacts& facts, const Key& key);
const KindTraits& traitsOfKey(const ClusterFacts& facts, const Key& key);
// Returns the number of primaries that decide the key if it is strict.
int majorityFor(const ClusterFacts& facts, const Key& key);
// Returns those of the members that are primaries of the key.
QStringList primariesAmong(const QStringList& members, const ClusterFacts& facts, const Key& key);
// Returns true if the key is strict, and a side with these members cannot decide it.
bool lacksMajority(const QStringList& members, const ClusterFacts& facts, const Key& key);
// Returns true if the key is strict, members run, and no side can decide the key.
bool isUndecided(const ClusterFacts& facts, const Key& key);

// Returns the node that must take the requests for the key: in a split, a primary on the side that decides a
// strict key. Returns an empty name if all nodes are equally fit.
QString decidingNode(const ClusterFacts& facts, const Key& key);
// Returns the client of decidingNode(), or that of the whole cluster.
NodeClient& clientFor(const Key& key, ClusterSource& source, const ClusterFacts& facts);

// Says who can serve a strict key. Returns nothing for an ordinary key, or if every running member can.
QString strictSidesWords(const ClusterFacts& facts, const Key& key);

} // namespace ringmaster
