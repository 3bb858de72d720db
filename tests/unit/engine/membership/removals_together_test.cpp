// SPDX-License-Identifier: GPL-3.0-or-later
// Removals beside other removals, leaves, replacements and lost disks do no more harm than was accepted.
#include "tests/unit/engine/membership/changing_cluster.h"

#include <QtTest>

using namespace ringmaster;
using namespace ringmaster::changing;
using namespace std::chrono_literals;

class RemovalsTogetherTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void oneOfTwoIsCancelled_data();
    void oneOfTwoIsCancelled();
    void oneIsCancelledAfterAllNodesRestart();
    void aLossThatWasAcceptedTakesPlace_data();
    void aLossThatWasAcceptedTakesPlace();
    void oneNodeKnowsTheRemovalThatItIsStoring();
    void anAcceptedLossDoesNotCoverALargerOne();
    void anAutomaticRemovalIsCheckedToo();
    void aLeaveAndARemovalKeepNReplicas();
    void aReplacementAndARemovalKeepTheLastCopies();
    void aReplicaThatLostItsDiskIsNoCopy();
    void aReplacementStopsWhenTheOtherCopyIsLost();
};

namespace {

constexpr int keys = 100;

VirtualClusterConfig withTwoReplicas(int nodes = 5)
{
    VirtualClusterConfig config{.nodes = nodes};
    config.node.replicas = 2;
    return config;
}

// Starts the cluster, writes the keys, and kills these members.
bool prepare(VirtualCluster& cluster, const std::vector<int>& killed)
{
    if (!cluster.startAll() || !write(cluster, 0, keys))
        return false;
    for (const int member : killed)
        cluster.crash(member);
    cluster.runFor(5s);
    return true;
}

Result<void> remove(VirtualCluster& cluster, int asked, int member, Force force = Force::No)
{
    const Result<void> begun = cluster.node(asked).ringChanges().remove(idOf(cluster, member), force);
    cluster.touched(asked);
    return begun;
}

int membersIn(VirtualCluster& cluster, MemberState state)
{
    const std::vector<MemberView> members = cluster.node(0).status().members().members;
    return static_cast<int>(std::ranges::count_if(
        members, [state](const MemberView& view) { return view.member.state == state; }));
}

int keysReadAsAbsent(VirtualCluster& cluster)
{
    int absent = 0;
    for (int k = 0; k < keys; ++k) {
        const auto read = cluster.get(0, keyName(k));
        absent += read && !read->siblings.hasValue() ? 1 : 0;
    }
    return absent;
}

bool logged(VirtualCluster& cluster, const char* words)
{
    return !cluster.log().filter(QLatin1String(words)).isEmpty();
}

bool awaitCancellation(VirtualCluster& cluster)
{
    const auto isCancelled = [&] { return logged(cluster, "the cluster has changed since the removal"); };
    if (!cluster.runUntil(isCancelled))
        return false;
    cluster.runFor(10s);
    return true;
}

int startReplacement(VirtualCluster& cluster, int member)
{
    const int heir = cluster.addNode();
    cluster.configOf(heir).replaces = cluster.configOf(member).name;
    cluster.start(heir);
    return heir;
}

} // namespace

void RemovalsTogetherTest::oneOfTwoIsCancelled_data()
{
    QTest::addColumn<Force>("force");
    QTest::newRow("nothing accepted") << Force::No;
    QTest::newRow("harmless plans accepted") << Force::Consequences;
}

void RemovalsTogetherTest::oneOfTwoIsCancelled()
{
    QFETCH(Force, force);
    VirtualCluster cluster(withTwoReplicas());
    QVERIFY(prepare(cluster, {3, 4}));
    QVERIFY(remove(cluster, 0, 3, force) && remove(cluster, 1, 4, force));
    QVERIFY(awaitCancellation(cluster));
    QCOMPARE(membersIn(cluster, MemberState::Removed), 0);
    QCOMPARE(membersIn(cluster, MemberState::Leaving), 1);
    QCOMPARE(keysReadAsAbsent(cluster), 0);

    // The other removal ends when the member with the last copies is back.
    cluster.start(stateOf(cluster, 0, 3) == MemberState::Ready ? 3 : 4);
    QVERIFY(cluster.runUntil([&] { return membersIn(cluster, MemberState::Removed) == 1; }));
    QVERIFY(cluster.runUntil([&] { return misplaced(cluster, keys).isEmpty(); }, 120s));
}

void RemovalsTogetherTest::oneIsCancelledAfterAllNodesRestart()
{
    VirtualCluster cluster(withTwoReplicas());
    QVERIFY(prepare(cluster, {3, 4}));
    QVERIFY(remove(cluster, 0, 3) && remove(cluster, 1, 4));
    for (int i = 0; i < 3; ++i)
        cluster.crash(i, cluster.disk(i).pending());
    for (int i = 0; i < 3; ++i)
        cluster.start(i);
    QVERIFY(awaitCancellation(cluster));
    QCOMPARE(membersIn(cluster, MemberState::Removed), 0);
    QCOMPARE(keysReadAsAbsent(cluster), 0);
}

void RemovalsTogetherTest::aLossThatWasAcceptedTakesPlace_data()
{
    QTest::addColumn<Force>("force");
    QTest::addColumn<int>("asked");
    QTest::addColumn<int>("laterMs");
    QTest::newRow("accepted later") << Force::Consequences << 1 << 1000;
    QTest::newRow("accepted at once at the same node") << Force::Consequences << 0 << 0;
    QTest::newRow("forced at once") << Force::Yes << 1 << 0;
}

void RemovalsTogetherTest::aLossThatWasAcceptedTakesPlace()
{
    QFETCH(Force, force);
    QFETCH(int, asked);
    QFETCH(int, laterMs);
    VirtualCluster cluster(withTwoReplicas());
    QVERIFY(prepare(cluster, {3, 4}));
    QVERIFY(remove(cluster, 0, 3));
    cluster.runFor(std::chrono::milliseconds(laterMs));
    QVERIFY(remove(cluster, asked, 4, force));
    QVERIFY(cluster.runUntil([&] { return membersIn(cluster, MemberState::Removed) == 2; }));
    QVERIFY(keysReadAsAbsent(cluster) > 0);
}

void RemovalsTogetherTest::oneNodeKnowsTheRemovalThatItIsStoring()
{
    VirtualCluster cluster(withTwoReplicas());
    QVERIFY(prepare(cluster, {3, 4}));
    QVERIFY(remove(cluster, 0, 3));
    const Result<void> second = remove(cluster, 0, 4);
    QVERIFY(!second);
    QVERIFY(second.error().message.contains(QStringLiteral("lose their last replica")));
}

void RemovalsTogetherTest::anAcceptedLossDoesNotCoverALargerOne()
{
    VirtualCluster cluster(withTwoReplicas(7));
    QVERIFY(prepare(cluster, {4, 5, 6}));
    QVERIFY(remove(cluster, 0, 4));
    cluster.runFor(1s);
    QVERIFY(remove(cluster, 0, 5, Force::Consequences) && remove(cluster, 1, 6, Force::Consequences));
    QVERIFY(awaitCancellation(cluster));
    QCOMPARE(membersIn(cluster, MemberState::Ready), 5);
}

// The operator's node stores its removal so slowly that the automatic one begins meanwhile.
void RemovalsTogetherTest::anAutomaticRemovalIsCheckedToo()
{
    VirtualClusterConfig config = withTwoReplicas();
    config.node.autoRemoveAfter = 20s;
    VirtualCluster cluster(config);
    QVERIFY(prepare(cluster, {3}));
    cluster.crash(4);
    cluster.runFor(5s);
    const std::vector<int> running{0, 1, 2};
    const int asked = std::ranges::max(running, {}, [&](int i) { return idOf(cluster, i); });
    cluster.setCommitDelay(asked, 1h);
    QVERIFY(remove(cluster, asked, 4));
    QVERIFY(cluster.runUntil([&] { return stateOf(cluster, asked, 3) == MemberState::Leaving; }));
    cluster.setCommitDelay(asked, 1ms);
    QVERIFY(awaitCancellation(cluster));
    QCOMPARE(membersIn(cluster, MemberState::Removed), 0);
    QCOMPARE(keysReadAsAbsent(cluster), 0);
}

// The removal is accepted on a ring of four, and the others hear of it only after a member has left. Its node
// receives nothing from the leave, because its zone makes it a replica of every slot.
void RemovalsTogetherTest::aLeaveAndARemovalKeepNReplicas()
{
    VirtualCluster cluster({.nodes = 4});
    for (int i = 0; i < 4; ++i)
        cluster.configOf(i).zone = i == 0 ? QStringLiteral("alone") : QStringLiteral("shared");
    QVERIFY(prepare(cluster, {3}));
    QVERIFY(remove(cluster, 0, 3));
    cluster.crash(0, cluster.disk(0).pending());
    cluster.start(3);
    cluster.runFor(5s);
    QVERIFY(cluster.node(2).ringChanges().leave());
    cluster.touched(2);
    QVERIFY(cluster.runUntil([&] { return cluster.node(1).status().ring().nodes().size() == 3; }));
    cluster.crash(3);
    cluster.start(0);
    QVERIFY(awaitCancellation(cluster));
    QCOMPARE(stateOf(cluster, 0, 3), MemberState::Ready);
}

void RemovalsTogetherTest::aReplacementAndARemovalKeepTheLastCopies()
{
    VirtualCluster cluster(withTwoReplicas());
    QVERIFY(prepare(cluster, {3, 4}));
    cluster.setCommitDelay(1, 1h);
    QVERIFY(remove(cluster, 1, 4));
    const int heir = startReplacement(cluster, 3);
    QVERIFY(cluster.runUntil([&] { return stateOf(cluster, 0, heir) == MemberState::Pending; }));
    cluster.setCommitDelay(1, 1ms);
    cluster.runFor(60s);
    QCOMPARE(stateOf(cluster, 0, 4), MemberState::Leaving);
    QCOMPARE(membersIn(cluster, MemberState::Removed), 0);
    QCOMPARE(keysReadAsAbsent(cluster), 0);
}

void RemovalsTogetherTest::aReplicaThatLostItsDiskIsNoCopy()
{
    VirtualCluster cluster(withTwoReplicas());
    QVERIFY(prepare(cluster, {3, 4}));
    QVERIFY(remove(cluster, 0, 4)); // waits for n4
    cluster.loseStore(3);
    cluster.start(3);
    QVERIFY(awaitCancellation(cluster));
    QCOMPARE(stateOf(cluster, 0, 4), MemberState::Ready);
    QCOMPARE(keysReadAsAbsent(cluster), 0);
    const Result<void> again = remove(cluster, 0, 4);
    QVERIFY(!again);
    QVERIFY(again.error().message.contains(QStringLiteral("n5 has the only copy")));
}

void RemovalsTogetherTest::aReplacementStopsWhenTheOtherCopyIsLost()
{
    VirtualCluster cluster(withTwoReplicas());
    QVERIFY(prepare(cluster, {3, 4}));
    const int heir = startReplacement(cluster, 4); // waits for n4
    QVERIFY(cluster.runUntil([&] { return stateOf(cluster, 0, heir) == MemberState::Pending; }));
    cluster.loseStore(3);
    cluster.start(3);
    QVERIFY(cluster.runUntil([&] { return stateOf(cluster, 0, heir) == MemberState::Standby; }));
    QVERIFY(logged(cluster, "n5 has the only copy"));
    QCOMPARE(keysReadAsAbsent(cluster), 0);
}

QTEST_GUILESS_MAIN(RemovalsTogetherTest)
#include "removals_together_test.moc"
