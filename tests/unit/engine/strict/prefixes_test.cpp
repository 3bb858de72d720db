// SPDX-License-Identifier: GPL-3.0-or-later
// What the simulator's runs do not reach: changes of the prefixes under load, and harm to several disks.
#include "tests/support/virtual_cluster.h"

#include <QTest>

#include <algorithm>

using namespace ringmaster;
using namespace std::chrono_literals;

namespace {

Result<void> setPrefixes(VirtualCluster& cluster, const QByteArrayList& prefixes)
{
    Result<void> result = failure(ErrorCode::Internal, {});
    bool isAnswered = false;
    cluster.node(0).strictKeys().changeStrictPrefixes(*StrictPrefixes::from(prefixes),
                                                      [&](const Result<void>& changed) {
                                                          result = changed;
                                                          isAnswered = true;
                                                      });
    cluster.touched(0);
    (void)cluster.runUntil([&] { return isAnswered; });
    return result;
}

QByteArrayList valuesAt(VirtualCluster& cluster, int node, const QByteArray& key)
{
    const auto read = cluster.get(node, key);
    return read ? valuesOf(read->siblings) : QByteArrayList{read.error().error.message.toUtf8()};
}

// Writes a new key through a random node every 100 µs.
void writeSoon(VirtualCluster& cluster, SeededRandom& random, int count, QByteArrayList& acknowledged)
{
    const Duration first = random.between(0us, 3ms);
    for (int i = 0; i < count; ++i) {
        cluster.queue().after(first + i * 100us, [&, key = QByteArray("s/" +
                                                                      QByteArray::number(random.next()))] {
            const int node = int(random.below(quint64(cluster.size())));
            cluster.node(node).requests().put(
                {keyOf(key), "v", {}, {}}, [&acknowledged, key](const RequestResult<PutResponse>& written) {
                    if (written)
                        acknowledged.append(key);
                });
            cluster.touched(node);
        });
    }
}

} // namespace

class PrefixesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void noWriteSlipsThroughAChange()
    {
        int refused = 0;
        for (quint64 seed = 1; seed <= 40; ++seed) {
            VirtualCluster cluster({.nodes = 5, .seed = seed});
            QVERIFY(cluster.startAll());
            SeededRandom random(seed);
            QByteArrayList acknowledged;
            for (const QByteArrayList& prefixes : {QByteArrayList{"s/"}, QByteArrayList()}) {
                writeSoon(cluster, random, 100, acknowledged);
                const Result<void> changed = setPrefixes(cluster, prefixes);
                QVERIFY(changed || changed.error() == keysExistUnderPrefix());
                refused += changed ? 0 : 1;
                cluster.runFor(100ms);
                for (const QByteArray& key : acknowledged)
                    QCOMPARE(valuesAt(cluster, int(random.below(5)), key), QByteArrayList{"v"});
            }
        }
        QVERIFY2(refused > 0 && refused < 40, "both outcomes of the race must occur");
    }

    void aChangeIsCancelledIfAMemberDies()
    {
        VirtualCluster cluster({});
        QVERIFY(cluster.startAll());
        cluster.queue().after(1us, [&cluster] { cluster.crash(2); });
        const Result<void> added = setPrefixes(cluster, {"s/"});
        QVERIFY(!added && added.error().code == ErrorCode::Unavailable);
        QVERIFY(cluster.put(1, "s/k", "v"));
    }

    void aKeyCanChangeItsKindAgainAndAgain()
    {
        VirtualCluster cluster({});
        QVERIFY(cluster.startAll());
        quint64 version = 0;
        for (int turn = 0; turn < 3; ++turn) {
            QVERIFY(
                cluster.put(0, "k", std::nullopt, cluster.get(0, "k")->siblings.context(), {.quorum = 3}));
            QVERIFY(setPrefixes(cluster, {""}));
            QCOMPARE(valuesAt(cluster, 1, "k"), QByteArrayList());
            const auto written = cluster.put(1, "k", "strict");
            QVERIFY(written && written->dot.counter > version);
            version = written->dot.counter;
            QVERIFY(setPrefixes(cluster, {}));
            QCOMPARE(valuesAt(cluster, 2, "k"), QByteArrayList{"strict"});
        }
    }

    void aPowerFailureOfAllRelaxedNodesLosesNothing()
    {
        VirtualCluster cluster({});
        for (int node = 0; node < 3; ++node)
            cluster.setRelaxed(node, true);
        QVERIFY(cluster.startAll() && setPrefixes(cluster, {""}) && cluster.put(0, "k", "v"));
        for (int node = 0; node < 3; ++node)
            cluster.losePower(node);
        for (int node = 0; node < 3; ++node)
            cluster.start(node);
        QVERIFY(cluster.runUntil([&] { return cluster.node(1).status().isServing(); }));
        QCOMPARE(valuesAt(cluster, 1, "k"), QByteArrayList{"v"});
    }

    void anEmptiedNodeAndALaggingOneAreNoMajority()
    {
        VirtualCluster cluster({});
        QVERIFY(cluster.startAll() && setPrefixes(cluster, {""}));
        cluster.crash(0);
        cluster.runFor(3s);
        QVERIFY(cluster.put(1, "k", "v"));
        cluster.crash(1);
        cluster.loseStore(2);
        cluster.start(0);
        cluster.start(2);
        cluster.runFor(20s);
        QVERIFY(!cluster.get(0, "k"));
        cluster.start(1);
        cluster.runFor(20s);
        cluster.crash(1);
        QCOMPARE(valuesAt(cluster, 0, "k"), QByteArrayList{"v"});
    }

    void aLeaseLastsItsTtlWhicheverNodeDies()
    {
        for (int dead = 0; dead < 3; ++dead) {
            VirtualCluster cluster({});
            QVERIFY(cluster.startAll() && setPrefixes(cluster, {""}));
            cluster.node(0).requests().put(
                {.key = keyOf("lock"), .content = "alice", .context = {}, .options = {}, .ttl = 30s},
                [](const RequestResult<PutResponse>&) {});
            cluster.touched(0);
            cluster.runFor(1s);
            cluster.crash(dead);
            cluster.runFor(28800ms);
            QCOMPARE(valuesAt(cluster, (dead + 1) % 3, "lock"), QByteArrayList{"alice"});
            cluster.runFor(400ms);
            QCOMPARE(valuesAt(cluster, (dead + 2) % 3, "lock"), QByteArrayList());
        }
    }

    void removingAMajorityNeedsConsent()
    {
        VirtualCluster cluster({.nodes = 6});
        QVERIFY(cluster.startAll() && setPrefixes(cluster, {""}));
        const NodeId one = cluster.node(4).id();
        const NodeId other = cluster.node(5).id();
        cluster.crash(4);
        cluster.crash(5);
        cluster.runFor(20s);
        QVERIFY(cluster.node(0).ringChanges().remove(one));
        cluster.touched(0);
        cluster.runFor(5s);
        const Result<void> second = cluster.node(0).ringChanges().remove(other);
        QVERIFY(!second && second.error().message.contains(u"strict"));
        QVERIFY(cluster.node(0).ringChanges().remove(other, Force::Yes));
        cluster.touched(0);
        cluster.runFor(30s);
        QVERIFY(cluster.log().join(u' ').contains(u"strict keys was removed"));
        for (int i = 0; i < 50; ++i)
            QVERIFY(cluster.put(0, QByteArray::number(i), "v"));
    }
};

QTEST_GUILESS_MAIN(PrefixesTest)
#include "prefixes_test.moc"
