// SPDX-License-Identifier: GPL-3.0-or-later
// Tests ringctl and ringnode with real processes: rebalancing, joining again after a removal, cancelling a
// removal, and changing N.
#include "tests/cluster/chaos_cluster.h"
#include "tests/cluster/ringnode_process.h"

#include <QDir>
#include <QJsonArray>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

constexpr int keyCount = 1000;
constexpr int replicas = 3;
constexpr int slotsOfARing = 65'536;
constexpr int dataRefusedExitCode = 3;
constexpr int refusedByClusterExitCode = 6;
constexpr int removedExitCode = 7;

RingctlResult onCluster(const ChaosCluster& cluster, const QStringList& arguments, int askedNode = 0)
{
    return cluster.ctl(QStringList{u"cluster"_s} + arguments, askedNode);
}

QJsonObject memberOf(const ChaosCluster& cluster, const QString& name, int observer = 0)
{
    const QJsonObject view = cluster.json(observer, u"/api/v1/members"_s);
    for (const QJsonValue& one : view.value("members"_L1).toArray()) {
        if (one["name"_L1].toString() == name)
            return one.toObject();
    }
    return {};
}

QString stateOf(const ChaosCluster& cluster, const QString& name, int observer = 0)
{
    return memberOf(cluster, name, observer).value("state"_L1).toString();
}

bool fill(const ChaosCluster& cluster)
{
    QByteArray lines;
    for (int i = 0; i < keyCount; ++i)
        lines += "key-" + QByteArray::number(i) + "\tvalue-" + QByteArray::number(i) + '\n';
    return ringctl({u"import"_s, u"--format"_s, u"tsv"_s, u"-"_s}, lines, cluster.url(0).toString())
               .exitCode == 0;
}

// The sum over all nodes, as each reports it.
qint64 copies(const ChaosCluster& cluster)
{
    qint64 sum = 0;
    for (int i = 0; i < cluster.size(); ++i)
        sum += cluster.json(i, u"/api/v1/stats"_s).value("keys"_L1).toInteger();
    return sum;
}

bool isGone(const ChaosCluster& cluster, const QString& name)
{
    return !memberOf(cluster, name).value("reachable"_L1).toBool();
}

QStringList startedAgain(const ChaosCluster& cluster, int node)
{
    return RingnodeProcess::alone(cluster.name(node), cluster.node(node)->spec().folder + u"/data"_s) +
           QStringList{u"--cluster"_s, u"local"_s, u"--join"_s, cluster.node(0)->spec().peerAddress};
}

} // namespace

class RingActsCommandsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aRebalanceEvensOutTheLoad();
    void aRebalanceWithoutAMemberIsRefused();
    void aRemovedNodeJoinsAnewUnderItsName();
    void aRemovalIsTakenBackThroughAnyMember();
    void anotherNIsTheClustersFromThenOn();
};

void RingActsCommandsTest::aRebalanceEvensOutTheLoad()
{
    ChaosCluster cluster(4);
    QVERIFY(cluster.start());
    // Two positions each, because a node may have chosen one of them.
    for (const auto& [node, place] : {std::pair{u"n1"_s, u"20000,20001"_s},
                                      {u"n2"_s, u"22000,25000"_s},
                                      {u"n3"_s, u"40000,40001"_s},
                                      {u"n4"_s, u"41000,41001"_s}}) {
        const RingctlResult placed = onCluster(cluster, {u"move"_s, node, u"--at"_s, place, u"--yes"_s});
        QVERIFY2(placed.exitCode == 0, placed.errors.constData());
    }
    QVERIFY(fill(cluster));
    const RingctlResult unasked = onCluster(cluster, {u"rebalance"_s});
    QCOMPARE(unasked.exitCode, 2);
    QVERIFY2(unasked.output.contains("OWNS"), unasked.output.constData());
    const RingctlResult done = onCluster(cluster, {u"rebalance"_s, u"--yes"_s}, 2);
    QVERIFY2(done.exitCode == 0, done.errors.constData());
    QVERIFY2(done.errors.contains(" moves (1 of "), done.errors.constData());
    for (int i = 0; i < cluster.size(); ++i) {
        const int owned = memberOf(cluster, cluster.name(i)).value("primary_slots"_L1).toInt();
        QVERIFY2(owned <= 1.05 * slotsOfARing / cluster.size(), qPrintable(QString::number(owned)));
    }
    QTRY_COMPARE(copies(cluster), qint64{replicas * keyCount});
    QCOMPARE(cluster.ctl({u"keys"_s}).output.count('\n'), qsizetype{keyCount});
    const RingctlResult again = onCluster(cluster, {u"rebalance"_s});
    QCOMPARE(again.exitCode, 0);
    QVERIFY2(again.output.contains("nothing to do"), again.output.constData());
}

void RingActsCommandsTest::aRebalanceWithoutAMemberIsRefused()
{
    ChaosCluster cluster(3);
    QVERIFY(cluster.start());
    QVERIFY(cluster.kill(2));
    const RingctlResult refused = onCluster(cluster, {u"rebalance"_s, u"--yes"_s});
    QCOMPARE(refused.exitCode, 6);
    QVERIFY2(refused.errors.contains("n3 cannot be reached"), refused.errors.constData());
}

void RingActsCommandsTest::aRemovedNodeJoinsAnewUnderItsName()
{
    ChaosCluster cluster(4);
    QVERIFY(cluster.start());
    QVERIFY(fill(cluster));
    QVERIFY(cluster.kill(3));
    const QStringList arguments = startedAgain(cluster, 3);
    const QStringList anew = arguments + QStringList{u"--rejoin"_s};
    {
        RingnodeProcess early(anew);
        QVERIFY2(early.waitForEnd(), qPrintable(early.log()));
        QCOMPARE(early.exitCode(), dataRefusedExitCode);
        QVERIFY2(early.log().contains(u"n4 was not removed"_s), qPrintable(early.log()));
    }
    const RingctlResult removed = onCluster(cluster, {u"remove"_s, u"n4"_s, u"--yes"_s});
    QVERIFY2(removed.exitCode == 0, removed.errors.constData());
    {
        RingnodeProcess back(arguments);
        QVERIFY2(back.waitForEnd(), qPrintable(back.log()));
        QCOMPARE(back.exitCode(), removedExitCode);
        QVERIFY2(back.log().contains(u"ringnode --rejoin --name n4"_s), qPrintable(back.log()));
    }
    const QDir data(cluster.node(3)->spec().folder + u"/data"_s);
    {
        RingnodeProcess joined(anew);
        QVERIFY2(joined.waitUntilServing(), qPrintable(joined.log()));
        QTRY_COMPARE(stateOf(cluster, u"n4"_s), u"READY"_s);
        QVERIFY(memberOf(cluster, u"n4"_s).value("primary_slots"_L1).toInt() > slotsOfARing / 5);
        QVERIFY(data.exists(u"set-aside-1"_s));
        joined.signal(SIGTERM);
        QVERIFY(joined.waitForEnd());
    }
    {
        RingnodeProcess again(anew);
        QVERIFY2(again.waitForEnd(), qPrintable(again.log()));
        QCOMPARE(again.exitCode(), dataRefusedExitCode);
    }
    RingnodeProcess plainly(arguments);
    QVERIFY2(plainly.waitUntilServing(), qPrintable(plainly.log()));
    QVERIFY(!data.exists(u"set-aside-2"_s));
}

void RingActsCommandsTest::aRemovalIsTakenBackThroughAnyMember()
{
    ChaosCluster cluster(5);
    QVERIFY(cluster.start());
    for (const int node : {3, 4})
        QVERIFY(cluster.kill(node));
    // n5 must receive data that n4 held, so the removal cannot complete.
    const RingctlResult plan = onCluster(cluster, {u"plan"_s, u"--remove"_s, u"n4"_s});
    QCOMPARE(plan.exitCode, 4);
    QVERIFY2(plan.output.contains("n5 receives data but cannot be reached"), plan.output.constData());
    for (int asked = 0; asked < 3; ++asked) {
        const RingctlResult begun = onCluster(cluster, {u"remove"_s, u"n4"_s, u"--yes"_s, u"--no-wait"_s});
        QVERIFY2(begun.exitCode == 0, begun.errors.constData());
        for (int i = 0; i < 3; ++i)
            QTRY_COMPARE(stateOf(cluster, u"n4"_s, i), u"LEAVING"_s);
        const RingctlResult cancelled = onCluster(cluster, {u"cancel"_s, u"n4"_s}, asked);
        QVERIFY2(cancelled.exitCode == 0, cancelled.errors.constData());
        QTRY_COMPARE(stateOf(cluster, u"n4"_s), u"READY"_s);
    }
    QCOMPARE(onCluster(cluster, {u"cancel"_s, u"n4"_s}).exitCode, 6);
}

void RingActsCommandsTest::anotherNIsTheClustersFromThenOn()
{
    ChaosCluster cluster(3);
    QVERIFY(cluster.start());
    QVERIFY(fill(cluster));
    const RingctlResult tooMany = onCluster(cluster, {u"set"_s, u"--replicas"_s, u"4"_s, u"--yes"_s});
    QCOMPARE(tooMany.exitCode, 6);
    QVERIFY2(tooMany.errors.contains("3 replicas instead of N=4"), tooMany.errors.constData());
    const RingctlResult set = onCluster(cluster, {u"set"_s, u"--replicas"_s, u"2"_s, u"--yes"_s}, 1);
    QVERIFY2(set.exitCode == 0, set.errors.constData());
    QCOMPARE(cluster.json(0, u"/api/v1/members"_s).value("replicas"_L1).toInt(), 2);
    QCOMPARE(cluster.ctl({u"keys"_s}).output.count('\n'), qsizetype{keyCount});

    QVERIFY(cluster.kill(2));
    const QString stranger = cluster.node(2)->spec().folder + u"/stranger"_s;
    const QStringList asAnother = RingnodeProcess::alone(u"n9"_s, stranger) + startedAgain(cluster, 2).mid(8);
    for (const auto& [arguments, code] : {std::pair{startedAgain(cluster, 2), dataRefusedExitCode},
                                          std::pair{asAnother, refusedByClusterExitCode}}) {
        RingnodeProcess refused(arguments + QStringList{u"--replicas"_s, u"3"_s});
        QVERIFY2(refused.waitForEnd(), qPrintable(refused.log()));
        QCOMPARE(refused.exitCode(), code);
        QVERIFY2(refused.log().contains(u"ringctl cluster set --replicas 3"_s), qPrintable(refused.log()));
    }
    cluster.node(2)->start(); // with its original options
    QTRY_VERIFY(!isGone(cluster, u"n3"_s));
}

QTEST_GUILESS_MAIN(RingActsCommandsTest)
#include "ring_acts_commands_test.moc"
