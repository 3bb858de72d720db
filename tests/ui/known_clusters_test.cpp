// SPDX-License-Identifier: GPL-3.0-or-later
// What the start screen says and remembers about clusters, without a window.
#include "nodecore/admin/launch/local/cluster_file.h"
#include "tests/support/paths/paths.h"
#include "ui/flows/clusters/cluster_memory.h"
#include "ui/flows/clusters/known_cluster.h"
#include "ui/flows/clusters/new_cluster.h"
#include "ui/flows/clusters/node_url.h"

#include <QDir>
#include <QTcpServer>
#include <QTemporaryDir>
#include <QTest>

using namespace ringmaster;

class KnownClustersTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();

    void aClusterThatDoesNotAnswerIsNotCalledDown();
    void aNodeThatIsDownIsNamed();
    void aMarkIsFoundUnderEachAddress();
    void aMarkFollowsAFolderButNotItsPorts();
    void theClusterUsedLongestAgoIsForgotten();
    void aNewClusterAvoidsThePortsOfOthers();
    void aWrongWishChangesNothing_data();
    void aWrongWishChangesNothing();
    void aNewClusterGetsOnlySettingsThatItsNodesAccept();
    void anAddressNeedsNoScheme();

private:
    static QUrl url(int port) { return QUrl(QStringLiteral("http://10.0.0.1:%1").arg(port)); }
    QTemporaryDir m_home;
};

void KnownClustersTest::initTestCase()
{
    qputenv("XDG_DATA_HOME", QFile::encodeName(m_home.path()));
    qputenv("XDG_CONFIG_HOME", QFile::encodeName(m_home.path()));
}

void KnownClustersTest::aClusterThatDoesNotAnswerIsNotCalledDown()
{
    KnownCluster cluster;
    cluster.state = KnownCluster::State::Unreachable;
    QCOMPARE(headlineOf(cluster), QStringLiteral("Cannot be reached"));
    QVERIFY(detailOf(cluster).contains(QStringLiteral("may well be running")));
    QCOMPARE(healthOf(cluster), Health::Unknown);
}

void KnownClustersTest::aNodeThatIsDownIsNamed()
{
    KnownCluster cluster;
    cluster.state = KnownCluster::State::Running;
    for (const char* name : {"n1", "n2", "n3"}) {
        MemberSnapshot member;
        member.name = QString::fromLatin1(name);
        member.state = MemberState::Ready;
        member.reachable = member.name != QStringLiteral("n2");
        cluster.snapshot.members.append(member);
    }
    QCOMPARE(headlineOf(cluster), QStringLiteral("Running, 2 of 3 nodes up"));
    QCOMPARE(detailOf(cluster), QStringLiteral("n2 does not answer."));
    QCOMPARE(healthOf(cluster), Health::Warning);
    cluster.availability.level = Availability::Level::None;
    cluster.availability.headline = QStringLiteral("No key can be written");
    QCOMPARE(detailOf(cluster), QStringLiteral("n2 does not answer. No key can be written."));
    QCOMPARE(healthOf(cluster), Health::Bad);
    cluster.snapshot.members[1].state = MemberState::Left;
    QCOMPARE(headlineOf(cluster), QStringLiteral("Running, 2 of 2 nodes up"));
}

void KnownClustersTest::aMarkIsFoundUnderEachAddress()
{
    const ClusterMark mark{QStringLiteral("shop"), 2, true};
    cluster_memory::setMark(url(1).toString(), mark);
    QCOMPARE(cluster_memory::markOf(url(1).toString()), mark);
    QCOMPARE(cluster_memory::markOf(url(2).toString()), std::nullopt);
    QCOMPARE(cluster_memory::markOf(url(2).toString(), {url(3), url(1)}), mark);
}

void KnownClustersTest::aMarkFollowsAFolderButNotItsPorts()
{
    const QTemporaryDir shop;
    const QTemporaryDir other;
    ClusterFile file;
    file.cluster = QStringLiteral("local");
    file.nodes = {{QStringLiteral("n1"), QStringLiteral("127.0.0.1:1"), QStringLiteral("127.0.0.1:2")}};
    QVERIFY(file.write(shop.path()) && file.write(other.path()));
    const QString link = m_home.filePath(QStringLiteral("link"));
    const ClusterMark plain{QStringLiteral("test"), 1, false};
    const ClusterMark production{QStringLiteral("shop"), 2, true};
    cluster_memory::setMark(link, plain);
    cluster_memory::setMark(shop.path(), production);
    QVERIFY(QFile::link(shop.path(), link));
    QCOMPARE(cluster_memory::markOf(link), production);
    QCOMPARE(cluster_memory::markOf(other.path()), std::nullopt);
    cluster_memory::setMark(link, plain);
    QCOMPARE(cluster_memory::markOf(shop.path()), plain);
}

void KnownClustersTest::theClusterUsedLongestAgoIsForgotten()
{
    for (int port = 1; port <= cluster_memory::mostAttached + 1; ++port)
        cluster_memory::rememberAttached({url(port), QStringLiteral("c"), {url(9000)}});
    const QList<AttachedCluster> known = cluster_memory::attachedClusters();
    QCOMPARE(known.size(), cluster_memory::mostAttached);
    QCOMPARE(known.first(), (AttachedCluster{url(51), QStringLiteral("c"), {url(9000)}}));
    QCOMPARE(known.last().url, url(2));
}

void KnownClustersTest::aNewClusterAvoidsThePortsOfOthers()
{
    const int base = freeBasePort({}, 3);
    QVERIFY(base > 0);
    KnownCluster stopped;
    stopped.name = QStringLiteral("local");
    stopped.urls = {QUrl(QStringLiteral("http://127.0.0.1:%1").arg(base + 3))};
    QVERIFY(freeBasePort({stopped}, 3) > base);
    QCOMPARE(freeClusterName({stopped}), QStringLiteral("local-2"));
}

void KnownClustersTest::aWrongWishChangesNothing_data()
{
    QTest::addColumn<int>("replicas");
    QTest::addColumn<int>("readQuorum");
    QTest::addColumn<int>("basePort");
    QTest::addColumn<QString>("name");
    QTest::newRow("more copies than nodes") << 4 << 2 << 0 << QStringLiteral("a");
    QTest::newRow("no read quorum") << 3 << 0 << 0 << QStringLiteral("a");
    QTest::newRow("a read quorum above N") << 3 << 4 << 0 << QStringLiteral("a");
    QTest::newRow("a privileged port") << 3 << 2 << 80 << QStringLiteral("a");
    QTest::newRow("a name with a blank") << 3 << 2 << 0 << QStringLiteral("a b");
}

void KnownClustersTest::aWrongWishChangesNothing()
{
    QFETCH(int, replicas);
    QFETCH(int, readQuorum);
    QFETCH(int, basePort);
    QFETCH(QString, name);
    const QString folder = m_home.filePath(QStringLiteral("new"));
    const Result<void> created = createCluster({.name = name,
                                                .nodes = 3,
                                                .replication = {replicas, readQuorum, 2},
                                                .basePort = basePort,
                                                .partitioner = QStringLiteral("md5"),
                                                .folder = folder});
    QVERIFY(!created);
    QVERIFY(!created.error().message.isEmpty());
    QVERIFY(!QFileInfo::exists(folder));
}

void KnownClustersTest::aNewClusterGetsOnlySettingsThatItsNodesAccept()
{
    qputenv("PATH", QFile::encodeName(programFolder()) + ':' + qgetenv("PATH"));
    NewCluster wanted{.name = QStringLiteral("tuned"),
                      .replication = {},
                      .basePort = 0,
                      .folder = m_home.filePath(QStringLiteral("tuned")),
                      .settings = {{QStringLiteral("cache-mb"), QStringLiteral("plenty")},
                                   {QStringLiteral("redis"), QStringLiteral("6379")}}};
    const Result<void> refused = createCluster(wanted);
    QVERIFY(!refused && refused.error().message.contains(u"--cache-mb"));
    QVERIFY(!QFileInfo::exists(wanted.folder));
    wanted.settings.insert(QStringLiteral("cache-mb"), QStringLiteral("32"));
    QVERIFY(createCluster(wanted));
    const NodeSettings kept = settingsOf(ClusterFile::read(wanted.folder).value().value());
    QCOMPARE(kept.value(QStringLiteral("cache-mb")), QStringLiteral("32"));
    QVERIFY(kept.contains(QStringLiteral("redis")));
}

void KnownClustersTest::anAddressNeedsNoScheme()
{
    QCOMPARE(nodeUrlFrom(QStringLiteral(" 127.0.0.1:8101 ")).value(),
             QUrl(QStringLiteral("http://127.0.0.1:8101")));
    for (const char* wrong : {"", "http://", "ftp://a", "a b"})
        QVERIFY2(!nodeUrlFrom(QString::fromLatin1(wrong)), wrong);
}

QTEST_GUILESS_MAIN(KnownClustersTest)
#include "known_clusters_test.moc"
