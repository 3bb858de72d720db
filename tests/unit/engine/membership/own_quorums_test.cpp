// SPDX-License-Identifier: GPL-3.0-or-later
// Nodes that had their own R and W before the cluster had settings.
#include "tests/unit/engine/membership/changing_cluster.h"

#include <QtTest>

using namespace ringmaster;
using namespace ringmaster::changing;
using namespace std::chrono_literals;

namespace {

// The last node has its own options, and starts after the others have agreed on the cluster's settings.
struct Upgraded : VirtualCluster {
    Upgraded()
        : VirtualCluster({.nodes = 3})
    {}

    bool upgrade(const ReplicationWish& ofOthers, const ReplicationWish& ofLast)
    {
        if (!startAll())
            return false;
        for (int i = 0; i < size(); ++i)
            stop(i);
        for (int i = 0; i < size(); ++i) {
            WriteBatch batch;
            batch.remove(SideTable::Meta, "cluster settings");
            disk(i).store().write(std::move(batch), [](const Result<void>&) {});
            disk(i).commitPending();
            configOf(i).keepsSettings = false;
            configOf(i).readQuorum = (i == last ? ofLast : ofOthers).readQuorum;
            configOf(i).writeQuorum = (i == last ? ofLast : ofOthers).writeQuorum;
        }
        for (int i = 0; i < size(); ++i)
            restart(i);
        return true;
    }
    // Ends the test program if the node refuses its options.
    void restart(int i)
    {
        stop(i);
        start(i);
        runFor(5s);
    }
    bool set(const ReplicationWish& wish)
    {
        const bool hasBegun = node(0).ringChanges().changeSettings(wish, Force::No).has_value();
        touched(0);
        runFor(30s);
        return hasBegun && wish.fits(node(last).status().settings().now);
    }
    // The R and W that requests to this node wait for.
    std::pair<int, int> quorumsAt(int i)
    {
        const auto read = get(i, "k");
        const auto written = put(i, "k", "v");
        return {read ? read->quorum.needed : 0, written ? written->quorum.needed : 0};
    }

    int last = 2;
};

} // namespace

class OwnQuorumsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aNodeKeepsStartingWithItsOptionsAndFollowsTheCluster_data()
    {
        QTest::addColumn<ReplicationWish>("own");
        QTest::newRow("larger W") << ReplicationWish{{}, {}, 3};
        QTest::newRow("larger R") << ReplicationWish{{}, 3, {}};
        QTest::newRow("smaller") << ReplicationWish{{}, 1, 1};
    }

    void aNodeKeepsStartingWithItsOptionsAndFollowsTheCluster()
    {
        QFETCH(ReplicationWish, own);
        Upgraded cluster;
        QVERIFY(cluster.upgrade({}, own));
        QCOMPARE(cluster.quorumsAt(cluster.last), std::pair(2, 2));
        cluster.restart(cluster.last);
        QCOMPARE(cluster.quorumsAt(cluster.last), std::pair(2, 2));
    }

    void aStartWithoutTheOptionFollowsTheCluster()
    {
        Upgraded cluster;
        QVERIFY(cluster.upgrade({}, {{}, {}, 3}));
        cluster.configOf(cluster.last).writeQuorum.reset();
        cluster.restart(cluster.last);
        QCOMPARE(cluster.quorumsAt(cluster.last), std::pair(2, 2));
    }

    void optionsThatAllNodesShareFollowTheCluster()
    {
        Upgraded cluster;
        QVERIFY(cluster.upgrade({{}, {}, 3}, {{}, {}, 3}));
        QVERIFY(cluster.set({{}, {}, 2}));
        cluster.restart(cluster.last);
        QCOMPARE(cluster.quorumsAt(cluster.last), std::pair(2, 2));
    }
};

QTEST_GUILESS_MAIN(OwnQuorumsTest)
#include "own_quorums_test.moc"
