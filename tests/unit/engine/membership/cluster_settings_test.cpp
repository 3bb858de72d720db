// SPDX-License-Identifier: GPL-3.0-or-later
// N, R and W belong to the cluster: who may be started with which, and how they change without a moment in
// which an acknowledged key reads as absent.
#include "tests/support/no_log.h"
#include "tests/unit/engine/membership/changing_cluster.h"

#include <QtTest>

using namespace ringmaster;
using namespace ringmaster::changing;
using namespace std::chrono_literals;

namespace {

constexpr int keys = 200;

// So many nodes with N=R=W=1, or another N and a majority of it; no node but the first is told.
struct Founded : VirtualCluster {
    Founded(int nodes, int replicas)
        : VirtualCluster({.nodes = nodes})
    {
        configOf(0).replicas = replicas;
    }
    bool begin() { return startAll() && write(*this, 0, keys); }
    Result<void> set(int node, const ReplicationWish& wish, Force force = Force::No)
    {
        const Result<void> begun = this->node(node).ringChanges().changeSettings(wish, force);
        touched(node);
        return begun;
    }
    // All that run have these, and nothing changes any more.
    bool have(const Replication& wanted)
    {
        for (int i = 0; i < size(); ++i) {
            if (isUp(i) && (node(i).status().settings().now != wanted || node(i).status().settings().next))
                return false;
        }
        return true;
    }
    // The cluster comes to have these within a virtual minute, and at no moment is a key absent.
    bool comesTo(const Replication& wanted)
    {
        for (int looks = 0; looks < 600 && !have(wanted); ++looks) {
            if (absent() > 0)
                return false;
            runFor(100ms);
        }
        return have(wanted) && absent() == 0;
    }
    // Keys that are absent, as the nodes say that run: every one of them is asked.
    int absent()
    {
        int count = 0;
        for (int k = 0; k < keys; ++k) {
            for (int i = 0; i < size(); ++i) {
                const auto got = isUp(i) ? std::optional(get(i, keyName(k))) : std::nullopt;
                count += got && *got && !(*got)->siblings.hasValue() ? 1 : 0;
            }
        }
        return count;
    }
};

// What ringnode does with the folder of a node that is down.
Result<void> startedWith(VirtualCluster& cluster, int i, const ReplicationWish& wish)
{
    NodeObserver observer;
    NoLog log;
    NodeConfig config = cluster.configOf(i);
    config.replicas = wish.replicas;
    config.readQuorum = wish.readQuorum;
    config.writeQuorum = wish.writeQuorum;
    config.keepsSettings = false;
    SeededRandom random(1);
    const QString address = cluster.address(i);
    const auto node = Node::create(config, {cluster.clock(i), random, cluster.network().transportAt(address),
                                            cluster.disk(i).store(), observer,
                                            cluster.network().datagramsAt(address), log});
    return node ? Result<void>() : std::unexpected(node.error());
}

} // namespace

class ClusterSettingsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void quorumsThatWereMajoritiesStayMajorities_data();
    void quorumsThatWereMajoritiesStayMajorities();
    void theyMergeAlikeInAnyOrder();
    void aNodeRestartedWithOthersIsRefusedWithTheCommandThatChangesThem();
    void foldersThatKnowNoneTakeWhatTheirNodesAreStartedWith();
    void aNewNodeTakesThoseOfTheCluster();
    void aNewNodeThatAsksForOthersIsToldSoAndIsNoMember();
    void raisingNNeverHidesAKeyThoughANodeIsLate();
    void whoChangesThemMayCrashInTheMiddle();
    void whoChangesThemMayBeRemovedInTheMiddle();
    void loweringNKeepsEveryKeyAndDropsWhatIsLeftOver();
    void twoChangesAtOneMomentBecomeOne();
    void quorumsThatMeetTheOldOnesChangeAlthoughANodeIsAway();
    void aChangeCanBeTakenBack();
    void anUnchosenNGrowsWithoutHidingAKey();
    void aCancelledChangeOfNIsNoChoiceAndEndsTheGrowth();
    void choicesMergeAlikeInAnyOrder();
    void moreReplicasThanNodesNeedForce();
};

void ClusterSettingsTest::quorumsThatWereMajoritiesStayMajorities_data()
{
    QTest::addColumn<Replication>("from");
    QTest::addColumn<ReplicationWish>("wish");
    QTest::addColumn<Replication>("to"); // replicas 0: refused
    for (const auto& [n, quorum] : {std::pair{1, 1}, {2, 2}, {4, 3}, {5, 3}})
        QTest::addRow("founded with %d", n)
            << Replication() << ReplicationWish{n, {}, {}} << Replication{n, quorum, quorum};
    QTest::newRow("1 to 3") << Replication{1, 1, 1} << ReplicationWish{3, {}, {}} << Replication{3, 2, 2};
    QTest::newRow("3 to 5") << Replication{3, 2, 2} << ReplicationWish{5, {}, {}} << Replication{5, 3, 3};
    QTest::newRow("no majority") << Replication{3, 1, 3} << ReplicationWish{5, {}, {}}
                                 << Replication{5, 1, 3};
    QTest::newRow("R alone") << Replication{3, 2, 2} << ReplicationWish{{}, 1, {}} << Replication{3, 1, 2};
    QTest::newRow("W above N") << Replication{3, 1, 3} << ReplicationWish{2, {}, {}} << Replication{0, 0, 0};
    QTest::newRow("no replicas") << Replication{3, 2, 2} << ReplicationWish{0, {}, {}}
                                 << Replication{0, 0, 0};
}

void ClusterSettingsTest::quorumsThatWereMajoritiesStayMajorities()
{
    QFETCH(Replication, from);
    QFETCH(ReplicationWish, wish);
    QFETCH(Replication, to);
    const Result<Replication> got = changed(from, wish);
    QCOMPARE(got.value_or(Replication{0, 0, 0}), to);
}

void ClusterSettingsTest::theyMergeAlikeInAnyOrder()
{
    const ClusterSettings old{1, {1, 1, 1}, std::nullopt, {}};
    const ClusterSettings one{2, {1, 1, 1}, Replication{3, 2, 2}, NodeId{7}};
    const ClusterSettings other{2, {1, 1, 1}, Replication{2, 2, 2}, NodeId{8}};
    std::vector<ClusterSettings> each{old, one, other};
    const auto before = [](const auto& a, const auto& b) { return a.digest() < b.digest(); };
    std::sort(each.begin(), each.end(), before);
    std::set<quint64> digests;
    do {
        MemberTable table;
        for (const ClusterSettings& settings : each)
            table.takeSettings(settings);
        digests.insert(table.digest());
    } while (std::next_permutation(each.begin(), each.end(), before));
    QCOMPARE(digests.size(), size_t(1));
}

void ClusterSettingsTest::aNodeRestartedWithOthersIsRefusedWithTheCommandThatChangesThem()
{
    Founded cluster(3, 1);
    QVERIFY(cluster.begin());
    cluster.stop(1);
    const auto refused = startedWith(cluster, 1, {3, {}, {}});
    QVERIFY(!refused);
    QCOMPARE(refused.error().code, ErrorCode::Conflict);
    QVERIFY2(refused.error().message.contains(QStringLiteral("ringctl cluster set --replicas 3")),
             qPrintable(refused.error().message));
    QVERIFY(startedWith(cluster, 1, {1, 1, 1}));
    QVERIFY(startedWith(cluster, 1, {}));
}

void ClusterSettingsTest::foldersThatKnowNoneTakeWhatTheirNodesAreStartedWith()
{
    Founded cluster(3, 1);
    QVERIFY(cluster.begin());
    for (int i = 0; i < 3; ++i) {
        cluster.stop(i);
        WriteBatch batch;
        batch.remove(SideTable::Meta, "cluster settings");
        cluster.disk(i).store().write(std::move(batch), [](const Result<void>&) {});
        cluster.disk(i).commitPending();
        cluster.configOf(i).replicas = i == 2 ? 2 : 1;
    }
    for (int i = 0; i < 3; ++i)
        cluster.start(i);
    QVERIFY(cluster.runUntil(
        [&] { return cluster.node(0).status().isServing() && cluster.node(1).status().isServing(); }));
    QVERIFY(cluster.runUntil([&] { return cluster.node(2).status().refusedByMembers().has_value(); }));
    cluster.stop(1);
    QVERIFY(!startedWith(cluster, 1, {2, {}, {}})); // the two have agreed
    cluster.stop(2);
    cluster.configOf(2).replicas = 1;
    cluster.start(1);
    cluster.start(2);
    QVERIFY(cluster.comesTo({1, 1, 1}));
    QVERIFY(cluster.runUntil([&] { return cluster.node(2).status().isServing(); }));
}

void ClusterSettingsTest::aNewNodeTakesThoseOfTheCluster()
{
    Founded cluster(3, 1);
    QVERIFY(cluster.begin());
    QCOMPARE(cluster.node(1).status().settings().now, (Replication{1, 1, 1}));
}

void ClusterSettingsTest::aNewNodeThatAsksForOthersIsToldSoAndIsNoMember()
{
    Founded cluster(3, 1);
    QVERIFY(cluster.begin());
    const int late = cluster.addNode();
    cluster.configOf(late).keepsSettings = false;
    cluster.configOf(late).writeQuorum = 2;
    cluster.start(late);
    const std::optional<Error> told = cluster.node(0).judge(cluster.node(late).hello());
    QVERIFY(told);
    QVERIFY2(told->message.contains(QStringLiteral("ringctl cluster set --write-quorum 2")),
             qPrintable(told->message));
    cluster.runFor(10s);
    QVERIFY(!cluster.node(late).status().isServing());
    QCOMPARE(cluster.node(0).status().members().members.size(), size_t(3));
}

void ClusterSettingsTest::raisingNNeverHidesAKeyThoughANodeIsLate()
{
    Founded cluster(4, 1);
    QVERIFY(cluster.begin());
    cluster.stop(3);
    QVERIFY(cluster.set(0, {3, {}, {}}));
    for (int i = 0; i < 5; ++i) {
        QCOMPARE(cluster.absent(), 0);
        cluster.runFor(1s);
    }
    QVERIFY(cluster.node(0).status().settings().next); // what only the late one holds is nowhere else
    cluster.start(3);
    QVERIFY(cluster.comesTo({3, 2, 2}));
    QCOMPARE(misplaced(cluster, keys), QString());
    cluster.crash(1);
    QCOMPARE(cluster.absent(), 0);
}

void ClusterSettingsTest::whoChangesThemMayCrashInTheMiddle()
{
    Founded cluster(4, 1);
    QVERIFY(cluster.begin());
    QVERIFY(cluster.set(2, {3, {}, {}}));
    QVERIFY(cluster.runUntil([&] { return cluster.node(0).status().settings().next.has_value(); }));
    cluster.crash(2);
    cluster.runFor(5s);
    QCOMPARE(cluster.absent(), 0);
    QVERIFY(cluster.node(0).status().settings().next);
    cluster.start(2);
    QVERIFY(cluster.comesTo({3, 2, 2}));
    QCOMPARE(misplaced(cluster, keys), QString());
}

void ClusterSettingsTest::whoChangesThemMayBeRemovedInTheMiddle()
{
    Founded cluster(5, 3);
    QVERIFY(cluster.begin());
    QVERIFY(cluster.set(4, {2, {}, {}}));
    QVERIFY(cluster.runUntil([&] { return cluster.node(0).status().settings().next.has_value(); }));
    cluster.crash(4);
    bool isRemoved = false;
    for (int tries = 0; tries < 60 && !isRemoved; ++tries) { // the others notice one after another
        cluster.runFor(1s);
        isRemoved = cluster.node(0).ringChanges().remove(idOf(cluster, 4)).has_value();
        cluster.touched(0);
    }
    QVERIFY(isRemoved);
    QVERIFY(cluster.comesTo({2, 2, 2}));
}

void ClusterSettingsTest::loweringNKeepsEveryKeyAndDropsWhatIsLeftOver()
{
    Founded cluster(4, 3);
    QVERIFY(cluster.begin());
    QVERIFY(cluster.set(1, {2, {}, {}}));
    QVERIFY(cluster.comesTo({2, 2, 2}));
    QVERIFY(cluster.runUntil([&] { return misplaced(cluster, keys).isEmpty(); }));
    QCOMPARE(cluster.absent(), 0);
}

void ClusterSettingsTest::twoChangesAtOneMomentBecomeOne()
{
    Founded cluster(4, 1);
    QVERIFY(cluster.begin());
    QVERIFY(cluster.set(0, {3, {}, {}}));
    QVERIFY(cluster.set(1, {2, {}, {}}));
    QVERIFY(cluster.runUntil([&] { return cluster.have({3, 2, 2}) || cluster.have({2, 2, 2}); }));
    QCOMPARE(cluster.absent(), 0);
    QVERIFY(cluster.runUntil([&] { return misplaced(cluster, keys).isEmpty(); }));
}

void ClusterSettingsTest::quorumsThatMeetTheOldOnesChangeAlthoughANodeIsAway()
{
    Founded cluster(3, 3);
    QVERIFY(cluster.begin());
    cluster.crash(2);
    QVERIFY(cluster.runUntil([&] { return cluster.set(0, {{}, 1, {}}).has_value(); }));
    QVERIFY(cluster.runUntil([&] { return cluster.have({3, 1, 2}); }, 2s));
    cluster.start(2);
    QVERIFY(cluster.runUntil([&] { return cluster.have({3, 1, 2}); }));
}

void ClusterSettingsTest::aChangeCanBeTakenBack()
{
    Founded cluster(4, 1);
    QVERIFY(cluster.begin());
    cluster.stop(3);
    QVERIFY(cluster.set(0, {3, {}, {}}));
    QVERIFY(cluster.runUntil([&] { return cluster.node(1).status().settings().next.has_value(); }));
    const auto refused = cluster.node(1).ringChanges().cancel();
    QVERIFY(!refused);
    QVERIFY(refused.error().message.contains(QStringLiteral("ringctl cluster cancel n1")));
    QVERIFY(cluster.node(0).ringChanges().cancel());
    cluster.touched(0);
    QVERIFY(cluster.runUntil([&] { return cluster.have({1, 1, 1}); }));
    cluster.start(3);
    QVERIFY(cluster.runUntil([&] { return cluster.node(3).status().isServing(); }));
    QCOMPARE(cluster.absent(), 0);
    QVERIFY(cluster.runUntil([&] { return misplaced(cluster, keys).isEmpty(); }));
}

void ClusterSettingsTest::anUnchosenNGrowsWithoutHidingAKey()
{
    Founded cluster(1, 1);
    cluster.configOf(0).replicas.reset();
    cluster.configOf(0).growsReplicas = true;
    QVERIFY(cluster.startAll());
    for (int k = 0; k < keys; ++k)
        QVERIFY(cluster.put(0, keyName(k), "v" + QByteArray::number(k)));
    for (int i = 0; i < 3; ++i)
        cluster.start(cluster.addNode());
    QVERIFY(cluster.comesTo({3, 2, 2}));
    QVERIFY(cluster.runUntil([&] {
        return cluster.node(0).status().rings().current().nodes().size() == 4 &&
               misplaced(cluster, keys).isEmpty();
    }));
    QVERIFY(cluster.set(2, {1, {}, {}}));
    QVERIFY(cluster.comesTo({1, 1, 1}));
    cluster.runFor(10s);
    QVERIFY(cluster.have({1, 1, 1}));
    QCOMPARE(cluster.node(0).status().settings().replicaChoice, ReplicaChoice::Chosen);
}

void ClusterSettingsTest::aCancelledChangeOfNIsNoChoiceAndEndsTheGrowth()
{
    Founded cluster(3, 1);
    cluster.configOf(0).replicas.reset();
    cluster.configOf(0).growsReplicas = true;
    QVERIFY(cluster.begin());
    QVERIFY(cluster.comesTo({3, 2, 2}));
    cluster.stop(2);
    cluster.runFor(5s);
    QVERIFY(cluster.set(0, {2, {}, {}}));
    cluster.runFor(1s);
    QVERIFY(cluster.node(0).ringChanges().cancel());
    cluster.start(2);
    QVERIFY(cluster.comesTo({3, 2, 2}));
    QCOMPARE(cluster.node(2).status().settings().replicaChoice, ReplicaChoice::Unknown);
}

void ClusterSettingsTest::choicesMergeAlikeInAnyOrder()
{
    const std::array ascending{ReplicaChoice::Growing, ReplicaChoice::Unknown, ReplicaChoice::Chosen};
    for (size_t one = 0; one < ascending.size(); ++one) {
        for (size_t other = 0; other < ascending.size(); ++other)
            QCOMPARE(mergedChoice(ascending.at(one), ascending.at(other)),
                     ascending.at(std::max(one, other)));
    }
}

void ClusterSettingsTest::moreReplicasThanNodesNeedForce()
{
    Founded cluster(3, 3);
    QVERIFY(cluster.begin());
    const auto refused = cluster.set(0, {5, {}, {}});
    QVERIFY(!refused);
    QVERIFY2(refused.error().message.contains(QStringLiteral("keep 3 replicas instead of N=5")),
             qPrintable(refused.error().message));
    QCOMPARE(cluster.set(0, {3, 4, {}}).error().code, ErrorCode::Malformed);
    QVERIFY(cluster.set(0, {5, {}, {}}, Force::Yes));
    QVERIFY(cluster.runUntil([&] { return cluster.have({5, 3, 3}); }));
    QCOMPARE(cluster.absent(), 0);
}

QTEST_GUILESS_MAIN(ClusterSettingsTest)
#include "cluster_settings_test.moc"
