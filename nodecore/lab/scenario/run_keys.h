// SPDX-License-Identifier: GPL-3.0-or-later
// The names that the keys of a script have in the store during one run.
#pragma once

#include "nodecore/client/node_client.h"
#include "nodecore/lab/scenario/cluster_port.h"

namespace ringmaster::scenario {

struct RunKey : ScriptKey {
    Key stored = Key::placeholder();
    Position position = {};
};

struct NamingTask {
    QList<ScriptKey> keys;
    Naming naming = Naming::Random;
    QByteArray randomName; // begins with storyKeyPrefix
    ClusterSnapshot cluster;
};

// Chooses names that nobody uses, and that give the keys the primaries which the script asks for. Where a
// short name cannot be had, for example without the right to read it, the keys get random ones. Only reads.
// Calls done once, unless `context` is destroyed first.
void nameKeys(NamingTask task, NodeClient& client, QObject* context,
              const std::function<void(const QList<RunKey>&)>& done);

// Returns a key that begins with `stem` for each of the different lists of primaries that these keys have.
QList<Key> unusedKeysBeside(const QList<RunKey>& keys, const QByteArray& stem,
                            const ClusterSnapshot& cluster);

// Returns the names of the members in the order of the position's walk around the ring.
QStringList walkFrom(Position position, const ClusterSnapshot& cluster);

} // namespace ringmaster::scenario
