// SPDX-License-Identifier: GPL-3.0-or-later
// Members that ask to leave at the same moment, although the ring can spare only one of them.
#include "tests/unit/engine/membership/changing_cluster.h"

#include <QtTest>

using namespace ringmaster;
using namespace ringmaster::changing;
using namespace std::chrono_literals;

class LeavesTogetherTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theSecondOneStays();
    void oneOfAllStays();
    void bothLeaveByForce();
    void aForcedLeaveOutlivesARestart();
};

namespace {

int membersIn(VirtualCluster& cluster, MemberState state)
{
    int members = 0;
    for (int i = 0; i < cluster.size(); ++i)
        members += cluster.isUp(i) && cluster.node(i).status().state() == state ? 1 : 0;
    return members;
}

bool areSettled(VirtualCluster& cluster, int ready, int left)
{
    return cluster.runUntil(
        [&] {
            return ringIsQuiet(cluster) && membersIn(cluster, MemberState::Ready) == ready &&
                   membersIn(cluster, MemberState::Left) == left;
        },
        120s);
}

} // namespace

void LeavesTogetherTest::theSecondOneStays()
{
    for (quint64 seed = 1; seed <= 5; ++seed) {
        VirtualCluster cluster({.nodes = 4, .seed = seed});
        QVERIFY(cluster.startAll());
        QVERIFY(write(cluster, 0, 100));
        for (const int leaver : {1, 3}) {
            QVERIFY(cluster.node(leaver).ringChanges().leave());
            cluster.touched(leaver);
        }
        QVERIFY(areSettled(cluster, 3, 1));
        QVERIFY(cluster.log().join(QLatin1Char('\n')).contains(QStringLiteral("this node stays")));
        QVERIFY(cluster.runUntil([&] { return misplaced(cluster, 100).isEmpty(); }, 120s));
    }
}

void LeavesTogetherTest::oneOfAllStays()
{
    VirtualClusterConfig config{.nodes = 4};
    config.node.replicas = config.node.readQuorum = config.node.writeQuorum = 1;
    VirtualCluster cluster(config);
    QVERIFY(cluster.startAll());
    QVERIFY(write(cluster, 0, 100));
    for (int leaver = 0; leaver < 4; ++leaver) {
        QVERIFY(cluster.node(leaver).ringChanges().leave());
        cluster.touched(leaver);
    }
    QVERIFY(areSettled(cluster, 1, 3));
    for (int i = 0; i < 4; ++i) {
        if (cluster.node(i).status().state() == MemberState::Ready)
            QCOMPARE(cluster.store(i).totals().live, 100u);
    }
}

void LeavesTogetherTest::bothLeaveByForce()
{
    VirtualCluster cluster({.nodes = 4});
    QVERIFY(cluster.startAll());
    for (const int leaver : {1, 3}) {
        QVERIFY(cluster.node(leaver).ringChanges().leave(Force::Yes));
        cluster.touched(leaver);
    }
    QVERIFY(areSettled(cluster, 2, 2));
}

void LeavesTogetherTest::aForcedLeaveOutlivesARestart()
{
    VirtualCluster cluster({});
    QVERIFY(cluster.startAll());
    QVERIFY(write(cluster, 0, 100));
    QVERIFY(cluster.node(2).ringChanges().leave(Force::Yes));
    cluster.touched(2);
    QVERIFY(cluster.runUntil([&] { return stateOf(cluster, 0, 2) == MemberState::Leaving; }));
    cluster.crash(2);
    cluster.runFor(100ms);
    cluster.start(2);
    QVERIFY(areSettled(cluster, 2, 1));
}

QTEST_GUILESS_MAIN(LeavesTogetherTest)
#include "leaves_together_test.moc"
