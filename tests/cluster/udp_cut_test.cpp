// SPDX-License-Identifier: GPL-3.0-or-later
// Four real nodes, one of which loses datagrams in one direction. No node may be declared down while links or
// other nodes still reach it.
#include "tests/cluster/cluster_at_rest.h"
#include "tests/support/await_no_problem.h"

#include <QJsonArray>
#include <QJsonObject>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

constexpr int nodes = 4;
constexpr int victim = 2;
// Many times longer than failure detection takes.
constexpr int watchMs = 10'000;

QJsonObject linkFaults(const ChaosCluster& cluster, const QList<int>& peers, const QString& kind,
                       const QString& direction)
{
    QJsonArray links;
    for (const int peer : peers)
        links.append(QJsonObject{{u"peer"_s, cluster.name(peer)}, {kind, direction}});
    return {{u"links"_s, links}};
}

bool isDownWithAll(const ChaosCluster& cluster, int node)
{
    for (int i = 0; i < nodes; ++i) {
        if (i == node)
            continue;
        const QJsonArray members = cluster.json(i, u"/api/v1/members"_s).value("members"_L1).toArray();
        for (const QJsonValue& value : members) {
            if (value["name"_L1] == cluster.name(node) && value["observed"_L1] != "down"_L1)
                return false;
        }
    }
    return true;
}

} // namespace

class UdpCutTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void membersStayUpWhileSomethingGetsThrough_data()
    {
        QTest::addColumn<QList<int>>("peers");
        QTest::addColumn<QString>("direction");
        QTest::newRow("mute towards one") << QList<int>{0} << u"out"_s;
        QTest::newRow("deaf to one") << QList<int>{0} << u"in"_s;
        QTest::newRow("mute towards all") << QList<int>{0, 1, 3} << u"out"_s;
        QTest::newRow("deaf to all") << QList<int>{0, 1, 3} << u"in"_s;
    }

    void membersStayUpWhileSomethingGetsThrough()
    {
        QFETCH(QList<int>, peers);
        QFETCH(QString, direction);
        ChaosCluster cluster(nodes);
        QVERIFY(cluster.start());
        QCOMPARE(awaitNoProblem([&] { return unreachableMembers(cluster); }), QString());
        QVERIFY(cluster.inject(victim, linkFaults(cluster, peers, u"udp_cut"_s, direction)));
        QString missed;
        const bool isAnyMissed = QTest::qWaitFor(
            [&] {
                missed = unreachableMembers(cluster);
                return !missed.isEmpty();
            },
            watchMs);
        QVERIFY2(!isAnyMissed, qPrintable(missed));
    }

    // Control: when its links are cut too, all nodes see the node as down, and after healing as alive.
    void whoIsCutOffForGoodIsDownAndComesBack()
    {
        ChaosCluster cluster(nodes);
        QVERIFY(cluster.start());
        QCOMPARE(awaitNoProblem([&] { return unreachableMembers(cluster); }), QString());
        QVERIFY(cluster.inject(victim, linkFaults(cluster, {0, 1, 3}, u"cut"_s, u"both"_s)));
        QTRY_VERIFY(isDownWithAll(cluster, victim));
        QVERIFY(cluster.inject(victim, {{u"clear"_s, true}}));
        QCOMPARE(awaitNoProblem([&] { return unreachableMembers(cluster); }), QString());
    }
};

QTEST_GUILESS_MAIN(UdpCutTest)
#include "udp_cut_test.moc"
