// SPDX-License-Identifier: GPL-3.0-or-later
// The rankings of keys on the Dashboard, made from the answers of the nodes. Pure.
#pragma once

#include "nodecore/client/inspection/replica_views.h"

#include <map>

namespace ringmaster {

inline constexpr qsizetype rankedKeys = 10;

// Rates are requests a second.
template <class Item>
struct HotRanking {
    struct Entry {
        Item item;
        double rate = 0;  // at least
        double share = 0; // of all requests, 0 to 1; at least
    };
    // Only items that are certainly asked more often than every item that the sketches have dropped.
    QList<Entry> entries;
    double totalRate = 0;
};

struct HotRankings {
    HotRanking<QByteArray> keys;
    HotRanking<Slot> slots;
};

// answers: by node. node: empty for all together.
HotRankings hotRankings(const std::map<QString, ClientHotSpots>& answers, const QString& node);

// Returns the first rankedKeys of both lists by this measure, each key once.
QList<ClientKeySize> largestOf(QList<ClientKeySize> known, const QList<ClientKeySize>& found,
                               qint64 ClientKeySize::*measure);

} // namespace ringmaster
