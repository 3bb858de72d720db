// SPDX-License-Identifier: GPL-3.0-or-later
// Observes data transfers during a change of the ring, as reported by the receiving nodes.
#pragma once

#include "tests/cluster/chaos_cluster.h"
#include "tests/support/patience.h"

#include <algorithm>

namespace ringmaster {

// The received share of the data that moves to these nodes, from 0 to 1. keys: approximate number of keys in
// the cluster.
inline double receivedShare(const ChaosCluster& cluster, const QList<int>& nodes, int keys)
{
    qint64 objects = 0;
    double expected = 0;
    bool isComplete = true;
    for (const int i : nodes) {
        const QJsonValue incoming =
            cluster.json(i, QStringLiteral("/api/v1/cluster/progress"))[QStringLiteral("incoming")];
        objects += incoming[QStringLiteral("objects")].toInteger();
        expected += incoming[QStringLiteral("slots")].toDouble() * keys / slotCount;
        isComplete = isComplete && incoming[QStringLiteral("caught_up")].toBool();
    }
    return expected == 0 ? 0 : isComplete ? 1 : static_cast<double>(objects) / expected;
}

// Slows down the commits of these nodes, so that the test can observe the transfer. Waits for nodes that are
// still starting.
inline bool slowDisks(const ChaosCluster& cluster, const QList<int>& nodes, int ms)
{
    const QJsonObject slow{{QStringLiteral("disk"), QJsonObject{{QStringLiteral("slow_ms"), ms}}}};
    return std::all_of(nodes.begin(), nodes.end(), [&](int i) {
        return QTest::qWaitFor([&] { return cluster.inject(i, slow); }, patienceMs);
    });
}

// Adds a node that joins only after its commits have been slowed down. Returns its index, or -1 on failure.
inline int addSlowJoiner(ChaosCluster& cluster, int ms)
{
    if (!cluster.local().addNode({QStringLiteral("--standby")}))
        return -1;
    const int joiner = cluster.size() - 1;
    const auto join = [&] { return cluster.post(joiner, QStringLiteral("/api/v1/cluster/join")); };
    return slowDisks(cluster, {joiner}, ms) && QTest::qWaitFor(join, patienceMs) ? joiner : -1;
}

// Waits until the first data has arrived. Returns true if the transfer is not complete yet.
inline bool waitForPartialCopy(const ChaosCluster& cluster, const QList<int>& nodes, int keys)
{
    constexpr double some = 0.1;
    constexpr double nearlyAll = 0.9;
    double share = 0;
    [[maybe_unused]] const bool came =
        QTest::qWaitFor([&] { return (share = receivedShare(cluster, nodes, keys)) > some; }, patienceMs);
    qInfo("%.0f %% has arrived", 100 * share);
    return share > some && share < nearlyAll;
}

} // namespace ringmaster
