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
    explicit Upgraded(int nodes = 3)
        : VirtualCluster({.nodes = nodes})
        , last(nodes - 1)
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

    int last;
};

} // namespace

class OwnQuorumsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void noNodeWaitsForFewerAnswersThanBefore_data()
    {
        QTest::addColumn<ReplicationWish>("others");
        QTest::addColumn<ReplicationWish>("own");
        QTest::addColumn<int>("r");
        QTest::addColumn<int>("w");
        QTest::newRow("larger W") << ReplicationWish() << ReplicationWish{{}, {}, 3} << 2 << 3;
        QTest::newRow("larger R") << ReplicationWish() << ReplicationWish{{}, 3, {}} << 3 << 2;
        QTest::newRow("smaller") << ReplicationWish() << ReplicationWish{{}, 1, 1} << 2 << 2;
        QTest::newRow("the others smaller") << ReplicationWish{{}, 1, 1} << ReplicationWish() << 2 << 2;
    }

    void noNodeWaitsForFewerAnswersThanBefore()
    {
        QFETCH(ReplicationWish, others);
        QFETCH(ReplicationWish, own);
        QFETCH(int, r);
        QFETCH(int, w);
        Upgraded cluster;
        QVERIFY(cluster.upgrade(others, own));
        QCOMPARE(cluster.quorumsAt(cluster.last), std::pair(r, w));
        cluster.restart(cluster.last);
        QCOMPARE(cluster.quorumsAt(cluster.last), std::pair(r, w));
    }

    void forwardedWritesHaveTheOwnQuorumToo()
    {
        Upgraded cluster(5);
        QVERIFY(cluster.upgrade({}, {{}, {}, 3}));
        int forwarded = 0;
        for (int k = 0; k < 20; ++k) {
            const auto written = cluster.put(cluster.last, keyName(k), "v");
            QVERIFY(written);
            QCOMPARE(written->quorum.answered.size(), size_t{3});
            forwarded += written->quorum.coordinator != idOf(cluster, cluster.last) ? 1 : 0;
        }
        QVERIFY(forwarded > 0);
    }

    void aChangeOfAnotherSettingLeavesTheOwnQuorum()
    {
        Upgraded cluster;
        QVERIFY(cluster.upgrade({}, {{}, {}, 3}));
        QVERIFY(cluster.set({{}, 1, {}}));
        cluster.restart(cluster.last);
        QCOMPARE(cluster.quorumsAt(cluster.last), std::pair(1, 3));
        QCOMPARE(cluster.quorumsAt(0), std::pair(1, 2));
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
        cluster.configOf(cluster.last).keepsSettings = true;
        cluster.restart(cluster.last);
        QCOMPARE(cluster.quorumsAt(cluster.last), std::pair(2, 2));
    }
};

QTEST_GUILESS_MAIN(OwnQuorumsTest)
#include "own_quorums_test.moc"
