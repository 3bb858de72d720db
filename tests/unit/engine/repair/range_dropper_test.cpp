// SPDX-License-Identifier: GPL-3.0-or-later
// A node gives all its keys to another one, and deletes them in many steps. In virtual time, and with N=1, so
// that no other replica makes up for a loss.
#include "tests/support/virtual_cluster.h"

#include <QtTest>

using namespace ringmaster;
using namespace std::chrono_literals;

namespace {

constexpr int giver = 0;
constexpr int taker = 1;
constexpr int manyKeys = 2500;

QByteArrayList keysIn(SlotRange range, int count)
{
    QByteArrayList keys;
    for (int number = 0; keys.size() < count; ++number) {
        const Slot slot = slotOf(Partitioner::Md5Mod10000, keyOf(QByteArray::number(number)));
        if (range.first <= slot && slot <= range.last)
            keys.append(QByteArray::number(number));
    }
    return keys;
}

class Handover : public VirtualCluster {
public:
    Handover()
        : VirtualCluster(configured())
    {
        configOf(giver).tokenSlots = {lastSlot};
        watchWrites([this](int node, const WriteBatch& batch) {
            const auto removals = std::ranges::count_if(batch.objects, [](auto& one) { return !one.bytes; });
            if (node == giver && removals > 0)
                m_steps[queue().now()] += removals;
        });
    }
    // Returns when the giver has begun to delete.
    bool begin(const QByteArrayList& keys = keysIn({Slot{0}, lastTaken}, manyKeys), int valueBytes = 1)
    {
        const auto write = [&](const QByteArray& key) {
            return put(giver, key, QByteArray(valueBytes, 'v')).has_value();
        };
        if (!startAll() || !std::ranges::all_of(keys, write))
            return false;
        configOf(addNode()).tokenSlots = {lastTaken};
        start(taker);
        return runUntil([this] { return !m_steps.isEmpty(); });
    }
    qsizetype keysOf(int node) { return qsizetype(store(node).totals().objects); }
    // How many keys the giver has deleted at each moment.
    QList<qsizetype> steps() const { return m_steps.values(); }

private:
    static constexpr Slot lastTaken{65'000};
    static VirtualClusterConfig configured()
    {
        VirtualClusterConfig config{.nodes = 1};
        config.node.partitioner = Partitioner::Md5Mod10000;
        config.node.replicas = config.node.readQuorum = config.node.writeQuorum = 1;
        return config;
    }

    QMap<MonoTime, qsizetype> m_steps;
};

} // namespace

class RangeDropperTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void stepsAreBoundedAndNeedNoFurtherComparison_data()
    {
        QTest::addColumn<QByteArrayList>("keys");
        QTest::addColumn<int>("valueBytes");
        QTest::addColumn<int>("mostInAStep");
        QTest::newRow("many keys") << keysIn({Slot{0}, Slot{60'000}}, manyKeys) << 1 << 512;
        QTest::newRow("one slot of large values") << keysIn({Slot{0}, Slot{0}}, 12) << 1'000'000 << 5;
    }
    void stepsAreBoundedAndNeedNoFurtherComparison()
    {
        QFETCH(const QByteArrayList, keys);
        QFETCH(const int, valueBytes);
        QFETCH(const int, mostInAStep);
        Handover cluster;
        QVERIFY(cluster.begin(keys, valueBytes));
        QVERIFY(cluster.runUntil([&] { return cluster.keysOf(giver) == 0; }, 100ms));
        QCOMPARE_LE(std::ranges::max(cluster.steps()), mostInAStep);
        QCOMPARE(cluster.keysOf(taker), keys.size());
    }

    void aStepWaitsForTheCommitOfTheLast()
    {
        Handover cluster;
        QVERIFY(cluster.begin());
        cluster.setCommitDelay(giver, 20s);
        cluster.runFor(19s);
        QCOMPARE(cluster.steps().size(), 1);
        cluster.setCommitDelay(giver, 1ms);
        QVERIFY(cluster.runUntil([&] { return cluster.keysOf(giver) == 0; }));
        QCOMPARE_GT(cluster.steps().size(), 1);
    }

    void aRangeThatReturnsBetweenStepsIsWholeAgain()
    {
        Handover cluster;
        QVERIFY(cluster.begin());
        cluster.setCommitDelay(giver, 300ms);
        QVERIFY(cluster.node(taker).ringChanges().leave(Force::Yes));
        cluster.touched(taker);
        QVERIFY(cluster.runUntil([&] { return cluster.node(taker).status().state() == MemberState::Left; }));
        cluster.runFor(20s);
        QCOMPARE_LT(cluster.steps().size(), 4);
        QCOMPARE(cluster.keysOf(giver), manyKeys);
    }

    void theRestIsKeptForAnOwnerThatLosesItsDisk()
    {
        Handover cluster;
        QVERIFY(cluster.begin());
        cluster.setCommitDelay(giver, 500ms);
        cluster.loseStore(taker);
        cluster.runFor(30s);
        const qsizetype rest = cluster.keysOf(giver);
        QCOMPARE_GE(rest, manyKeys - 512);
        cluster.start(taker);
        QVERIFY(cluster.runUntil([&] { return cluster.keysOf(giver) == 0; }));
        QCOMPARE(cluster.keysOf(taker), rest);
    }

    // The owner is reachable again before it has stored and announced its new actor.
    void anOwnerThatReturnsEmptyBetweenStepsGetsTheRest()
    {
        Handover cluster;
        QVERIFY(cluster.begin());
        cluster.setCommitDelay(giver, 1h);
        cluster.loseStore(taker);
        cluster.runFor(100ms);
        cluster.start(taker);
        QVERIFY(cluster.runUntil(
            [&] { return cluster.node(giver).status().members().members.at(taker).reachable; }));
        cluster.pause(taker);
        cluster.setCommitDelay(giver, 1us);
        cluster.runFor(1s);
        cluster.resume(taker);
        QVERIFY(cluster.runUntil([&] { return cluster.keysOf(giver) == 0; }));
        QCOMPARE_GE(cluster.keysOf(taker), manyKeys - 512);
    }

    void aLateWriteIntoAHalfDroppedSlotReachesTheOwner()
    {
        QByteArrayList keys = keysIn({Slot{0}, Slot{0}}, 12);
        std::ranges::sort(keys);
        const Key late = keyOf(keys.takeLast());
        SiblingSet set;
        set.write(late, {}, QByteArray("late"), ActorId{7}, {});
        WriteBatch batch;
        batch.putObject(Slot{0}, late, set.encoded(), true);
        Handover cluster;
        QVERIFY(cluster.begin(keys, 1'000'000));
        cluster.store(giver).write(std::move(batch), [](const Result<void>&) {});
        QVERIFY(cluster.runUntil([&] { return cluster.keysOf(giver) == 0; }));
        QCOMPARE(cluster.keysOf(taker), 12);
    }

    void aRestartedNodeDeletesTheRest()
    {
        Handover cluster;
        QVERIFY(cluster.begin());
        QVERIFY(cluster.runUntil([&] { return cluster.keysOf(giver) < manyKeys; }));
        cluster.crash(giver);
        cluster.start(giver);
        QCOMPARE_GT(cluster.keysOf(giver), 0);
        QVERIFY(cluster.runUntil([&] { return cluster.keysOf(giver) == 0; }));
        QCOMPARE(cluster.keysOf(taker), manyKeys);
    }
};

QTEST_GUILESS_MAIN(RangeDropperTest)
#include "range_dropper_test.moc"
