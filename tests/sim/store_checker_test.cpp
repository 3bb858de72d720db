// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the store checker with a cluster whose stores the test changes directly.
#include "tests/sim/store_checker.h"

#include <QtTest>

using namespace ringmaster;
using namespace ringmaster::sim;
using namespace std::chrono_literals;

namespace {

const Key key = keyOf("k");
const Slot slot = slotOf(Partitioner::Md5, key);

// Four nodes, three of which own the key.
struct CheckedCluster {
    explicit CheckedCluster(HintLimits limits = {})
        : cluster({.nodes = 4})
        , checker(
              cluster, limits, [this](const Key&, Label) { return isTold; },
              [this](int rule, const QString&) { rules << rule; })
    {
        ready = cluster.startAll();
        const std::vector<NodeId>& list = cluster.node(0).status().ring().preferenceList(slot);
        for (int i = 0; i < cluster.size(); ++i) {
            const bool owns = std::find(list.begin(), list.end(), cluster.node(i).id()) != list.end();
            (owns ? owners : others) << i;
        }
    }

    // Writes the batch like the node would.
    void write(int node, const WriteBatch& batch)
    {
        WatchedStore store(cluster.disk(node).store(),
                           [this, node](const WriteBatch& each) { cluster.writeWatcher()(node, each); });
        store.write(batch, nullptr);
        cluster.disk(node).commitPending();
    }
    void put(int node, const SiblingSet& set)
    {
        WriteBatch batch;
        batch.putObject(slot, key, set.encoded(), set.hasValue());
        write(node, batch);
    }
    void remove(int node)
    {
        WriteBatch batch;
        batch.removeObject(slot, key);
        write(node, batch);
    }

    VirtualCluster cluster;
    QList<int> rules;
    StoreChecker checker;
    bool ready = false;
    bool isTold = true; // clients have seen all dots
    QList<int> owners;
    QList<int> others;
};

SiblingSet setOf(SiblingSet::Content content, const VersionVector& context = {})
{
    SiblingSet set;
    set.write(key, context, std::move(content), ActorId{7}, WallTime{});
    return set;
}

} // namespace

class StoreCheckerTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aValueIsDroppedWhereEveryOwnerHoldsIt();
    void aValueThatAnOwnerLacksIsNotDropped();
    void aCopyThatIsBeingDroppedCountsForNothing();
    void anOwnerMayHavePassedTheValueOn();
    void aHandoverCountsWhereItEndsAtHolders();
    void aHandoverOfOtherDataOrRingsCountsForNothing();
    void anOwnerDropsNoValue();
    void anOwnerTakesBackWhatNobodyHasSeen();
    void aTombstoneIsReapedWhereNothingOfItsPastIsLeft();
    void aHintKeepsATombstone();
    void aCopyOnADiskThatIsLostCountsForNothing();
    void noMoreHintsAreKeptThanTheBoundAllows();
};

void StoreCheckerTest::aValueIsDroppedWhereEveryOwnerHoldsIt()
{
    CheckedCluster checked;
    QVERIFY(checked.ready);
    for (int i = 0; i < checked.cluster.size(); ++i)
        checked.put(i, setOf(QByteArray("v")));
    checked.remove(checked.others.front());
    QCOMPARE(checked.rules, QList<int>());
}

void StoreCheckerTest::aValueThatAnOwnerLacksIsNotDropped()
{
    CheckedCluster checked;
    QVERIFY(checked.ready);
    checked.put(checked.owners[0], setOf(QByteArray("v")));
    checked.put(checked.owners[1], setOf(QByteArray("v")));
    checked.put(checked.others.front(), setOf(QByteArray("v")));
    checked.remove(checked.others.front());
    QCOMPARE(checked.rules, QList<int>{9});
}

void StoreCheckerTest::aCopyThatIsBeingDroppedCountsForNothing()
{
    CheckedCluster checked;
    QVERIFY(checked.ready);
    for (int i = 0; i < checked.cluster.size(); ++i)
        checked.put(i, setOf(QByteArray("v")));
    WriteBatch uncommitted;
    uncommitted.removeObject(slot, key);
    checked.cluster.disk(checked.owners[0]).store().write(uncommitted, nullptr);
    checked.remove(checked.others.front());
    QCOMPARE(checked.rules, QList<int>{9});
}

void StoreCheckerTest::anOwnerMayHavePassedTheValueOn()
{
    for (const bool isKeptByNewOwner : {true, false}) {
        CheckedCluster checked;
        QVERIFY(checked.ready);
        VirtualCluster& cluster = checked.cluster;
        const int late = checked.others.front();
        const auto hasRetired = [&](int owner) {
            const RingView& rings = cluster.node(owner).status().rings();
            return !rings.isChanging() && !rings.holds(cluster.node(owner).id(), slot);
        };
        cluster.pause(late); // it keeps the old ring
        while (std::ranges::none_of(checked.owners, hasRetired)) {
            QVERIFY(cluster.size() < 10);
            const int joiner = cluster.addNode();
            cluster.configOf(joiner).join = {cluster.address(checked.owners[0])};
            cluster.start(joiner);
            QVERIFY(cluster.runUntil(
                [&] { return cluster.node(joiner).status().state() == MemberState::Ready; }));
            cluster.runFor(5s);
        }
        for (int i = 0; i < cluster.size(); ++i)
            checked.put(i, setOf(QByteArray("v")));
        checked.remove(*std::ranges::find_if(checked.owners, hasRetired));
        if (!isKeptByNewOwner)
            cluster.loseStore(cluster.size() - 1);
        checked.remove(late);
        QCOMPARE(checked.rules, isKeptByNewOwner ? QList<int>() : QList<int>{9});
    }
}

void StoreCheckerTest::aHandoverCountsWhereItEndsAtHolders()
{
    using Nodes = std::set<int>;
    const SiblingSet set = setOf(QByteArray("v"));
    const Handovers::View droppingNode{9, 1};
    Handovers handovers;
    handovers.add(key, 0, {set, {1}, {droppingNode}});
    handovers.add(key, 1, {set, {2, 3}, {droppingNode}});
    QCOMPARE(handovers.coveredNodes(key, set, {2, 3}, droppingNode), (Nodes{0, 1, 2, 3}));
    QCOMPARE(handovers.coveredNodes(key, set, {2}, droppingNode), Nodes{2});
    handovers.add(key, 3, {set, {0}, {droppingNode}}); // a circle
    QCOMPARE(handovers.coveredNodes(key, set, {2}, droppingNode), Nodes{2});
}

void StoreCheckerTest::aHandoverOfOtherDataOrRingsCountsForNothing()
{
    const SiblingSet older = setOf(QByteArray("v"));
    const SiblingSet newer = setOf(QByteArray("w"), older.context());
    const Handovers::View droppingNode{9, 1};
    Handovers handovers;
    handovers.add(key, 0, {older, {1}, {droppingNode}});
    QCOMPARE(handovers.coveredNodes(key, newer, {1}, droppingNode), std::set{1});
    QCOMPARE(handovers.coveredNodes(keyOf("other"), older, {1}, droppingNode), std::set{1});
    QCOMPARE(handovers.coveredNodes(key, older, {1}, {9, 2}), std::set{1});
}

void StoreCheckerTest::anOwnerDropsNoValue()
{
    CheckedCluster checked;
    QVERIFY(checked.ready);
    for (const int owner : checked.owners)
        checked.put(owner, setOf(QByteArray("v")));
    checked.remove(checked.owners[0]);
    QCOMPARE(checked.rules, QList<int>{9});
}

void StoreCheckerTest::anOwnerTakesBackWhatNobodyHasSeen()
{
    for (const auto& [isTold, others] : {std::pair(false, 0), {true, 0}, {false, 1}}) {
        CheckedCluster checked;
        QVERIFY(checked.ready);
        checked.isTold = isTold;
        for (int i = 0; i <= others; ++i)
            checked.put(checked.owners[i], setOf(QByteArray("v")));
        checked.remove(checked.owners[0]);
        QCOMPARE(checked.rules, isTold || others > 0 ? QList<int>{9} : QList<int>());
    }
}

void StoreCheckerTest::aTombstoneIsReapedWhereNothingOfItsPastIsLeft()
{
    const SiblingSet past = setOf(QByteArray("v"));
    const SiblingSet tombstone = setOf(std::nullopt, past.context());
    for (const bool isPastLeft : {false, true}) {
        CheckedCluster checked;
        QVERIFY(checked.ready);
        for (const int owner : checked.owners)
            checked.put(owner, tombstone);
        if (isPastLeft)
            checked.put(checked.others.front(), past);
        checked.remove(checked.owners[0]);
        QCOMPARE(checked.rules, isPastLeft ? QList<int>{9} : QList<int>());
    }
}

void StoreCheckerTest::aHintKeepsATombstone()
{
    const SiblingSet past = setOf(QByteArray("v"));
    CheckedCluster checked;
    QVERIFY(checked.ready);
    for (const int owner : checked.owners)
        checked.put(owner, setOf(std::nullopt, past.context()));
    const int keeper = checked.others.front();
    HintStore hints(checked.cluster.disk(keeper).store());
    hints.keep(checked.cluster.node(checked.owners[1]).id(), slot, key, past.encoded(), {},
               [](const Result<void>&) {});
    checked.cluster.disk(keeper).commitPending();
    checked.remove(checked.owners[0]);
    QCOMPARE(checked.rules, QList<int>{9});
}

void StoreCheckerTest::aCopyOnADiskThatIsLostCountsForNothing()
{
    const SiblingSet past = setOf(QByteArray("v"));
    CheckedCluster checked;
    QVERIFY(checked.ready);
    for (const int owner : checked.owners)
        checked.put(owner, setOf(std::nullopt, past.context()));
    checked.put(checked.others.front(), past);
    checked.checker.ignoreDisk(checked.others.front());
    checked.remove(checked.owners[0]);
    QCOMPARE(checked.rules, QList<int>());
}

void StoreCheckerTest::noMoreHintsAreKeptThanTheBoundAllows()
{
    CheckedCluster checked(HintLimits{.hints = 2});
    QVERIFY(checked.ready);
    for (int i = 1; i <= 3; ++i) {
        WriteBatch batch;
        batch.put(SideTable::Hints, QByteArray::number(i), QByteArrayLiteral("a hint"));
        checked.write(0, batch);
        QCOMPARE(checked.rules, i > 2 ? QList<int>{10} : QList<int>());
    }
}

QTEST_GUILESS_MAIN(StoreCheckerTest)
#include "store_checker_test.moc"
