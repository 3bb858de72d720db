// SPDX-License-Identifier: GPL-3.0-or-later
// What one node shows of its replica, beside protocol/answers/replica.h: hash trees and hot keys. Plain
// values; see resources/manual/clients/http-api.md.
#pragma once

#include "nodecore/client/node_client.h"
#include "nodecore/engine/node/inspection/space_saving.h"
#include "nodecore/engine/storage/hash_tree.h"
#include "nodecore/protocol/answers/replica.h"

#include <algorithm>
#include <array>

namespace ringmaster {

// The part of a hash tree that leads from its root to one slot.
struct ClientTreePath {
    struct Branch {
        QString hash; // 16 hexadecimal digits
        qint64 objects = 0;
        friend bool operator==(const Branch&, const Branch&) = default;
    };
    Branch root;
    // children[level]: those of the slot's ancestor on that level. The last ones are slots.
    std::array<std::array<Branch, HashTree::fanOut>, HashTree::leafLevel> children;
    bool reachesPeer = false;
};

// Returns true if a merge with this copy discards the version: the copy has seen it, and holds it no more.
inline bool hasSuperseded(const ClientCopy& copy, const QString& dot)
{
    const auto isThis = [&](const ClientSibling& sibling) { return sibling.dot == dot; };
    ClientVersion reader;
    reader.seen = copy.clock;
    ClientVersion version;
    version.dot = dot;
    return hadSeen(reader, version) && std::none_of(copy.siblings.begin(), copy.siblings.end(), isThis);
}

struct ClientHotSpots {
    qint64 coveredMs = 0;
    FrequentItems<QByteArray> keys;
    FrequentItems<Slot> slots;
};

} // namespace ringmaster
