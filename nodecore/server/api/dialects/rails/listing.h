// SPDX-License-Identifier: GPL-3.0-or-later
// Lists the keys that this node is a replica of, with their siblings.
#pragma once

#include "nodecore/server/api/dialects/dialect.h"

#include <QByteArray>

#include <optional>

namespace ringmaster::rails {

// Both ends are part of the range; nullopt: no end. Numbers are compared as numbers, since the original's
// keys were numbers; everything else by its bytes.
struct KeyRange {
    std::optional<QByteArray> from = {};
    std::optional<QByteArray> to = {};

    bool contains(const Key& key) const;
};

// The actors of the key's replicas. members: those of the cluster.
std::vector<ActorId> replicaActors(const ClusterSight& cluster, const MembersView& members, const Key& key);

// Answers {"response": {KEY: {NAME: {...}}, ...}}. A key with a value that cannot be shown has an error text
// instead. TooLarge beyond OwnListing::mostBytes.
void list(const DialectPorts& ports, KeyRange range, const HttpReply& reply);

} // namespace ringmaster::rails
