// SPDX-License-Identifier: GPL-3.0-or-later
// An overwrite (a Redis SET) replaces the acknowledged ones before it, also if its coordinator has missed
// them. In virtual time.
#include "nodecore/engine/request/missed_writes.h"
#include "tests/unit/engine/node/key_writes.h"

#include <QtTest>

using namespace ringmaster;
using namespace std::chrono_literals;

namespace {

enum class Absence { Stop, Kill, Cut, Mute, Pause };

PutRequest overwrite(const QByteArray& value)
{
    return {.key = keyOf("k"), .content = value, .context = {}, .options = {}, .replacesAll = true};
}

// Neither hints nor anti-entropy bring a missed write to its replica in time.
VirtualClusterConfig withSlowRepair(int nodes)
{
    VirtualClusterConfig config{.nodes = nodes};
    config.node.hintLimits.hints = 0;
    config.node.transferBytesPerSecond = 1000;
    return config;
}

// Gives anti-entropy work that comes before the key "k".
bool writeOtherKeys(VirtualCluster& cluster, int through)
{
    for (int k = 0; k < 100; ++k) {
        if (!cluster.put(through, "other" + QByteArray::number(k), QByteArray(1000, 'x')))
            return false;
    }
    return true;
}

void takeAway(VirtualCluster& cluster, int node, Absence how)
{
    if (how == Absence::Stop)
        return cluster.stop(node);
    if (how == Absence::Kill)
        return cluster.crash(node);
    if (how == Absence::Pause)
        return cluster.pause(node);
    for (int other = 0; other < cluster.size(); ++other) {
        if (other == node)
            continue;
        if (how == Absence::Mute) {
            cluster.network().clog(cluster.address(node), cluster.address(other));
        } else {
            cluster.network().cut(cluster.address(node), cluster.address(other));
            cluster.network().cut(cluster.address(other), cluster.address(node));
        }
    }
}

void bringBack(VirtualCluster& cluster, int node)
{
    cluster.network().healAll();
    if (!cluster.isUp(node))
        cluster.start(node);
    else if (cluster.isPaused(node))
        cluster.resume(node);
    cluster.runFor(1ms); // a node refuses what reaches it before it has noticed its pause
}

QByteArrayList valuesOnAll(VirtualCluster& cluster, int through, int replicas = 3)
{
    const auto read = cluster.get(through, "k", {.quorum = replicas});
    return read ? valuesOf(read->siblings) : QByteArrayList{"failed"};
}

} // namespace

class OverwritesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theFirstPrimaryReturns_data();
    void theFirstPrimaryReturns();
    void theSecondPrimaryTakesOverWithAnOldCopy();
    void anOverwriteNeedsNoReadQuorum();
    void aSettledClusterReadsNothingFirst();
};

void OverwritesTest::theFirstPrimaryReturns_data()
{
    QTest::addColumn<Absence>("how");
    QTest::addColumn<int>("through"); // the place on the key's walk of the node that gets the last overwrite
    const std::pair<const char*, Absence> absences[] = {{"stop", Absence::Stop},
                                                        {"kill", Absence::Kill},
                                                        {"cut", Absence::Cut},
                                                        {"mute", Absence::Mute},
                                                        {"pause", Absence::Pause}};
    for (const auto& [name, how] : absences) {
        // A node whose own messages are delayed notices nothing, so only a forwarding node can tell.
        for (int through = how == Absence::Mute ? 1 : 0; through < 4; ++through)
            QTest::addRow("%s, through %d", name, through) << how << through;
    }
}

void OverwritesTest::theFirstPrimaryReturns()
{
    QFETCH(Absence, how);
    QFETCH(int, through);
    VirtualCluster cluster(withSlowRepair(4));
    QVERIFY(cluster.startAll());
    const std::vector<int> walk = walkOf(cluster, "k");
    QVERIFY(putThrough(cluster, walk[1], overwrite("first")));
    cluster.runFor(60s); // until the first primary trusts its copies
    takeAway(cluster, walk[0], how);
    for (const size_t other : {1U, 2U, 3U})
        QVERIFY(runUntilReaches(cluster, walk[other], 3));
    QVERIFY(writeOtherKeys(cluster, walk[1]));
    QVERIFY(putThrough(cluster, walk[1], overwrite("missed")));
    if (how == Absence::Cut && through == 0) // until it notices the cut, only a forwarding node can tell
        QVERIFY(runUntilReaches(cluster, walk[0], 1));

    bringBack(cluster, walk[0]);
    const int entry = walk[static_cast<size_t>(through)];
    QVERIFY(runUntilReaches(cluster, entry, 4));
    QVERIFY(cluster.runUntil([&] { return cluster.node(walk[0]).status().isServing(); }));
    QCOMPARE(valuesOf(*cluster.node(walk[0]).ownCopies().ownCopy(keyOf("k"))), QByteArrayList{"first"});
    const auto last = putThrough(cluster, entry, overwrite("last"));
    QVERIFY(last);
    QCOMPARE(last->quorum.coordinator, cluster.node(walk[0]).id());
    QCOMPARE(valuesOnAll(cluster, entry), QByteArrayList{"last"});
}

void OverwritesTest::theSecondPrimaryTakesOverWithAnOldCopy()
{
    VirtualCluster cluster(withSlowRepair(3));
    QVERIFY(cluster.startAll());
    const std::vector<int> walk = walkOf(cluster, "k");
    cluster.runFor(60s);
    cluster.network().clog(cluster.address(walk[0]), cluster.address(walk[1]));
    QVERIFY(putThrough(cluster, walk[2], overwrite("missed")));
    cluster.crash(walk[0]);
    QVERIFY(runUntilReaches(cluster, walk[2], 2));
    QVERIFY(cluster.node(walk[1]).ownCopies().ownCopy(keyOf("k"))->isEmpty());
    QVERIFY(putThrough(cluster, walk[2], overwrite("last")));
    QCOMPARE(valuesOnAll(cluster, walk[2], 2), QByteArrayList{"last"});
}

void OverwritesTest::anOverwriteNeedsNoReadQuorum()
{
    VirtualCluster cluster({.nodes = 5});
    QVERIFY(cluster.startAll());
    const std::vector<int> walk = walkOf(cluster, "k");
    for (const size_t primary : {0U, 1U, 2U})
        cluster.crash(walk[primary]);
    QVERIFY(runUntilReaches(cluster, walk[3], 2) && runUntilReaches(cluster, walk[4], 2));
    QVERIFY(!cluster.get(walk[4], "k"));
    QVERIFY(putThrough(cluster, walk[4], overwrite("first")));
    QVERIFY(putThrough(cluster, walk[4], overwrite("last")));
    QCOMPARE(valuesOnAll(cluster, walk[4], 2), QByteArrayList{"last"});
}

void OverwritesTest::aSettledClusterReadsNothingFirst()
{
    int reads = 0;
    VirtualCluster cluster({.nodes = 4});
    QVERIFY(cluster.startAll());
    const std::vector<int> walk = walkOf(cluster, "k");
    cluster.network().watch([&reads](int, int, auto, QByteArrayView bytes, MonoTime) {
        const std::optional<wire::Message> message = wire::decode(bytes);
        reads += message && std::holds_alternative<wire::ReadRequest>(*message) ? 1 : 0;
    });
    cluster.stop(walk[0]);
    QVERIFY(runUntilReaches(cluster, walk[1], 3));
    QVERIFY(putThrough(cluster, walk[1], overwrite("missed")));
    QVERIFY(reads > 0);
    cluster.start(walk[0]);
    cluster.runFor(MissedWrites::distrustFor + 5s);
    reads = 0;
    for (const int through : walk)
        QVERIFY(putThrough(cluster, through, overwrite("last")));
    QCOMPARE(reads, 0);
    QCOMPARE(valuesOnAll(cluster, 0), QByteArrayList{"last"});
}

QTEST_GUILESS_MAIN(OverwritesTest)
#include "overwrites_test.moc"
