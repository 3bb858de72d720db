// SPDX-License-Identifier: GPL-3.0-or-later
// Why a node does not run, and the choice of other ports for it.
#include "nodecore/admin/launch/local/new_nodes.h"
#include "nodecore/admin/launch/local/node_problems.h"
#include "nodecore/admin/launch/local/ports.h"

#include <QFile>
#include <QTcpServer>
#include <QTemporaryDir>
#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

QString addressOf(int port)
{
    return u"127.0.0.1:%1"_s.arg(port);
}

// A cluster of one node, whose peer port another program has taken.
struct Clash {
    Clash()
    {
        other.listen(QHostAddress::LocalHost);
        file.cluster = u"local"_s;
        file.nodes = {{u"n1"_s, addressOf(freePorts(1).value(0)), addressOf(other.serverPort())}};
    }
    RunningNode occupant(const QString& cluster) const
    {
        return {.pid = 1,
                .name = u"n1"_s,
                .cluster = cluster,
                .httpAddress = {},
                .dataFolder = {},
                .peerAddress = file.nodes.first().peer};
    }

    QTcpServer other;
    ClusterFile file;
};

} // namespace

class ObstaclesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void noPortIsChosenTwice();
    void theLastLineTellsWhyANodeEnded_data();
    void theLastLineTellsWhyANodeEnded();
    void onlyThePortInUseChanges();
    void clustersOfOneNameAreKeptApart();
};

void ObstaclesTest::noPortIsChosenTwice()
{
    QSet<int> chosen;
    for (int call = 0; call < 100; ++call) {
        for (const int port : freePorts(6))
            chosen << port;
    }
    QCOMPARE(chosen.size(), 600);
}

void ObstaclesTest::theLastLineTellsWhyANodeEnded_data()
{
    QTest::addColumn<QByteArray>("lastLine");
    QTest::addColumn<NodeObstacle>("obstacle");
    QTest::addColumn<QString>("said");
    QTest::newRow("damaged") << "stopped exit_code=3 store=damaged"_ba << NodeObstacle::DamagedData
                             << u"with exit code 3"_s;
    QTest::newRow("in use, or newer")
        << "stopped exit_code=3"_ba << NodeObstacle::None << u"with exit code 3"_s;
    QTest::newRow("disk") << "stopped exit_code=5"_ba << NodeObstacle::None << u"with exit code 5"_s;
    QTest::newRow("refused") << "stopped exit_code=6"_ba << NodeObstacle::None << u"with exit code 6"_s;
    QTest::newRow("removed") << "stopped exit_code=7"_ba << NodeObstacle::Removed << u"was removed"_s;
    QTest::newRow("crash") << "serving"_ba << NodeObstacle::None << u"crashed or was killed"_s;
}

void ObstaclesTest::theLastLineTellsWhyANodeEnded()
{
    QFETCH(QByteArray, lastLine);
    QFETCH(QString, said);
    const QTemporaryDir folder;
    QFile log(folder.filePath(u"node.log"_s));
    QVERIFY(log.open(QIODevice::WriteOnly));
    log.write("2026-01-01T00:00:00.000Z info n1 stopped exit_code=3\n2026-01-01T00:00:01.000Z info n1 " +
              lastLine + '\n');
    log.close();
    NodeProcessSpec spec;
    spec.httpAddress = spec.peerAddress = addressOf(freePorts(1).value(0));
    QTEST(obstacleOf(spec, log.fileName()), "obstacle");
    QVERIFY(whyEnded(spec, log.fileName()).contains(said));
}

void ObstaclesTest::onlyThePortInUseChanges()
{
    const Clash clash;
    const auto moved = withFreePorts(clash.file, {u"n1"_s}, u"folder"_s, {clash.occupant(u"shop"_s)});
    QVERIFY(moved);
    QCOMPARE(moved->nodes.first().http, clash.file.nodes.first().http);
    QVERIFY(canListen(moved->nodes.first().peer));
}

void ObstaclesTest::clustersOfOneNameAreKeptApart()
{
    const Clash clash;
    const auto moved = withFreePorts(clash.file, {u"n1"_s}, u"folder"_s, {clash.occupant(u"local"_s)});
    QVERIFY(!moved);
    QCOMPARE(moved.error().code, ErrorCode::Conflict);
}

QTEST_GUILESS_MAIN(ObstaclesTest)
#include "obstacles_test.moc"
