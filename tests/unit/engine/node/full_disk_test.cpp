// SPDX-License-Identifier: GPL-3.0-or-later
// A node whose disk is full serves its clients all the same, as long as others have room. In virtual time.
#include "tests/support/virtual_cluster.h"
#include "tests/unit/engine/membership/changing_cluster.h"

#include <QtTest>

using namespace ringmaster;
using namespace std::chrono_literals;

class FullDiskTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void whatItIsGivenTheOthersTake();
    void whereNobodyHasRoomItSaysSo();
    void aRetryIsStoredOnceWheneverTheDiskFills();
    void itRefillsAnotherNodeAlthoughItHasFallenBehind();
    void aRingChangeIsWarnedOfItAndWaitsQuietly();
};

namespace {

QByteArray keyNumber(int k)
{
    return "k" + QByteArray::number(k);
}

void fillDisk(VirtualCluster& cluster, int i)
{
    cluster.disk(i).becomeReadOnly(QStringLiteral("The disk is full."));
    cluster.touched(i);
    cluster.runFor(2s); // the others hear of it
}

} // namespace

void FullDiskTest::whatItIsGivenTheOthersTake()
{
    VirtualCluster cluster({});
    QVERIFY(cluster.startAll());
    fillDisk(cluster, 0);
    for (int k = 0; k < 20; ++k) {
        for (int through = 0; through < cluster.size(); ++through)
            QVERIFY(cluster.put(through, keyNumber(3 * k + through), "v"));
    }
    cluster.disk(0).recover();
    cluster.touched(0);
    QVERIFY(cluster.runUntil([&] { return cluster.store(0).totals() == cluster.store(1).totals(); }, 60s));
    QCOMPARE(cluster.store(0).totals().objects, quint64{60});
}

void FullDiskTest::whereNobodyHasRoomItSaysSo()
{
    VirtualCluster cluster({});
    QVERIFY(cluster.startAll());
    for (int i = 0; i < cluster.size(); ++i)
        fillDisk(cluster, i);
    const auto put = cluster.put(0, "k", "v");
    QVERIFY(!put);
    QCOMPARE(put.error().error.code, ErrorCode::ReadOnly);
}

void FullDiskTest::aRetryIsStoredOnceWheneverTheDiskFills()
{
    VirtualCluster cluster({});
    QVERIFY(cluster.startAll());
    const auto putNamed = [&cluster](int k) {
        std::optional<bool> isWritten;
        cluster.node(k % cluster.size())
            .requests()
            .put({.key = keyOf(keyNumber(k)),
                  .content = "v",
                  .context = {},
                  .options = {},
                  .idempotencyId = "id"},
                 [&](const RequestResult<PutResponse>& result) { isWritten = result.has_value(); });
        cluster.touched(k % cluster.size());
        return cluster.runUntil([&] { return isWritten.has_value(); }) && *isWritten;
    };
    constexpr int keys = 40;
    for (int k = 0; k < keys / 2; ++k)
        QVERIFY(putNamed(k));
    fillDisk(cluster, 0);
    for (int k = 0; k < keys; ++k) {
        QVERIFY(putNamed(k) && putNamed(k));
        QCOMPARE(valuesOf(cluster.get(1, keyNumber(k)).value().siblings), QByteArrayList{"v"});
    }
}

void FullDiskTest::itRefillsAnotherNodeAlthoughItHasFallenBehind()
{
    VirtualCluster cluster({});
    QVERIFY(cluster.startAll());
    cluster.runFor(1s); // each has stored who is a member
    cluster.crash(1);
    QVERIFY(cluster.put(0, "early", "v"));
    cluster.crash(2);
    cluster.loseStore(2);
    fillDisk(cluster, 0);
    cluster.start(1);
    cluster.start(2);
    QVERIFY(cluster.runUntil(
        [&] { return cluster.node(1).status().isServing() && cluster.node(2).status().isServing(); }));
    QVERIFY(cluster.put(1, "late", "v"));
    cluster.runFor(20s);

    cluster.crash(2);
    cluster.loseStore(2);
    cluster.start(2);
    QVERIFY(cluster.runUntil([&] { return cluster.node(2).status().isServing(); }));
    QVERIFY(cluster.runUntil(
        [&] { return cluster.node(2).status().stats().refill.condition == StoreCondition::Complete; }, 60s));
    QCOMPARE(cluster.store(2).totals().objects, quint64{2});
    QCOMPARE(cluster.store(0).totals().objects, quint64{1});
}

void FullDiskTest::aRingChangeIsWarnedOfItAndWaitsQuietly()
{
    constexpr int keys = 300;
    const QByteArray value(2000, 'v');
    VirtualCluster cluster({.nodes = 5});
    QVERIFY(cluster.startAll());
    for (int k = 0; k < keys; ++k)
        QVERIFY(cluster.put(0, keyNumber(k), value));
    const std::vector leaving{changing::wish(ChangeWish::Kind::Leave, cluster.configOf(4).name)};
    QCOMPARE(changing::plan(cluster, leaving)->plan.risk.words, QString());
    fillDisk(cluster, 3);
    const QString risk = changing::plan(cluster, leaving)->plan.risk.words;
    QVERIFY2(risk.contains(QStringLiteral("data must go to ") + cluster.configOf(3).name), qPrintable(risk));

    qsizetype bytesToIt = 0;
    cluster.network().watch([&bytesToIt](int, int to, VirtualNetwork::Fate, QByteArrayView message,
                                         MonoTime) { bytesToIt += to == 3 ? message.size() : 0; });
    QVERIFY(cluster.node(4).ringChanges().leave());
    cluster.touched(4);
    cluster.runFor(30s);
    cluster.network().watch(nullptr);
    QVERIFY2(bytesToIt < 10 * value.size() * keys, qPrintable(QString::number(bytesToIt)));

    cluster.disk(3).recover();
    cluster.touched(3);
    QVERIFY(cluster.runUntil([&] { return changing::stateOf(cluster, 0, 4) == MemberState::Left; }, 30s));
}

QTEST_GUILESS_MAIN(FullDiskTest)
#include "full_disk_test.moc"
