// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/launch/local/cluster_file.h"
#include "nodecore/admin/launch/local/cluster_folder.h"
#include "nodecore/admin/launch/local/local_cluster.h"
#include "nodecore/admin/launch/local/node_log.h"
#include "nodecore/admin/launch/local/ports.h"
#include "tests/unit/admin/launch/fake_ringnode.h"

#include <QDir>
#include <QFile>
#include <QSet>
#include <QSignalSpy>
#include <QTcpServer>
#include <QTemporaryDir>

using namespace ringmaster;
using namespace Qt::StringLiterals;
using State = ProcessState;

namespace {

LocalClusterSpec specFor(const QTemporaryDir& folder, int nodes)
{
    LocalClusterSpec spec;
    spec.folder = folder.filePath(QStringLiteral("cluster"));
    spec.nodes = nodes;
    spec.basePort = 0;
    spec.peerBasePort = 0;
    spec.program = QCoreApplication::applicationFilePath();
    return spec;
}

// Kills the nodes at the end of the test: a LocalCluster leaves them running.
class Opened {
public:
    explicit Opened(const LocalClusterSpec& spec)
        : cluster(LocalCluster::open(spec))
    {}
    ~Opened()
    {
        if (!cluster)
            return;
        for (const NodeProcess* node : (*cluster)->nodes()) {
            if (node->pid() > 0)
                ::kill(static_cast<pid_t>(node->pid()), SIGKILL);
        }
    }
    LocalCluster* operator->() const { return cluster->get(); }

    Result<std::unique_ptr<LocalCluster>> cluster;
};

int baseOfTwoFreePorts()
{
    while (true) {
        const int first = freePorts(1).value(0);
        if (canListen(QStringLiteral("127.0.0.1:%1").arg(first + 1)))
            return first - 1;
    }
}

void writeFile(const QString& folder, const QByteArray& contents)
{
    QDir().mkpath(folder);
    QFile file(ClusterFile::pathIn(folder));
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write(contents);
}

// Sets the behaviour of a fake node; see fake_ringnode.h. Call it before the cluster is opened.
void tellFake(const LocalClusterSpec& spec, const QString& name, const QByteArray& how)
{
    const Opened made(spec); // creates the folder
    const QString data = dataFolderIn(QDir(spec.folder).filePath(name));
    QDir().mkpath(data);
    QFile file(data + QStringLiteral("/fake"));
    QVERIFY(file.open(QIODevice::WriteOnly) && file.write(how) > 0);
}

} // namespace

class LocalClusterTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void startsNewNodesInTurnAndLaterTogether();
    void firstNodeRejoinsAfterLosingItsFolder();
    void firstNodeFoundsClusterThatNeverServed();
    void adoptsRunningNodes();
    void fileOverridesSpec();
    void updatesReplicationInFile();
    void addedNodeIsSaved();
    void addedNodeUsesNextFreePort();
    void reportsNodeThatCannotStart();
    void failedNodeDoesNotStopTheOthers();
    void doesNotWaitForNodeOutsideRing();
    void reportsMissingProgram();
    void stoppingStoppedClusterEmitsStopped();
    void portsFollowTheBase();
    void nodesTakeZonesInTurn();
    void avroPortsFollowTheirBase();
    void doesNotChangeUnusableFolder_data();
    void doesNotChangeUnusableFolder();
    void refusesFolderWithOtherFiles();
    void reportsFolderThatCannotBeCreated();
};

void LocalClusterTest::startsNewNodesInTurnAndLaterTogether()
{
    QTemporaryDir folder;
    Opened cluster(specFor(folder, 3));
    QVERIFY(cluster.cluster);
    QSignalSpy serving(cluster.cluster->get(), &LocalCluster::allServing);
    QStringList order;
    for (NodeProcess* node : cluster->nodes()) {
        connect(node, &NodeProcess::stateChanged, this, [&order, node](State state) {
            if (state == State::Starting || state == State::Serving)
                order.append(node->spec().name + (state == State::Serving ? QStringLiteral("+") : QString()));
        });
    }
    // True if the last node started before the first one served.
    const auto isSideBySide = [&order] {
        return order.indexOf(QStringLiteral("n3")) < order.indexOf(QStringLiteral("n1+"));
    };
    cluster->startAll();
    QTRY_COMPARE(serving.size(), 1);
    QVERIFY2(!isSideBySide(), qPrintable(order.join(QLatin1Char(' '))));

    const NodeProcess* last = cluster->node(QStringLiteral("n3"));
    QCOMPARE(last->spec().join, (QStringList{cluster->nodes().at(0)->spec().peerAddress,
                                             cluster->nodes().at(1)->spec().peerAddress}));
    QVERIFY(lastLogLines(last->logFile(), 1).value(0).contains(QStringLiteral("--cluster local")));

    QSignalSpy stopped(cluster.cluster->get(), &LocalCluster::stopped);
    cluster->stopAll();
    QTRY_COMPARE(stopped.size(), 1);
    QVERIFY(!cluster->anyRunning());
    order.clear();
    cluster->startAll();
    QTRY_COMPARE(serving.size(), 2);
    QVERIFY2(isSideBySide(), qPrintable(order.join(QLatin1Char(' '))));
}

void LocalClusterTest::firstNodeRejoinsAfterLosingItsFolder()
{
    QTemporaryDir folder;
    const LocalClusterSpec spec = specFor(folder, 3);
    {
        Opened before(spec);
        QVERIFY(before->nodes().at(0)->spec().join.isEmpty());
        QSignalSpy serving(before.cluster->get(), &LocalCluster::allServing);
        QSignalSpy stopped(before.cluster->get(), &LocalCluster::stopped);
        before->startAll();
        QTRY_COMPARE(serving.size(), 1);
        before->stopAll();
        QTRY_COMPARE(stopped.size(), 1);
    }
    for (const QString& name : {QStringLiteral("n2"), QStringLiteral("n3")}) {
        const QDir data(dataFolderIn(QDir(spec.folder).filePath(name)));
        QVERIFY(data.mkpath(QStringLiteral(".")));
        QFile file(data.filePath(QStringLiteral("anything")));
        QVERIFY(file.open(QIODevice::WriteOnly));
    }
    Opened cluster(spec);
    const QList<NodeProcess*>& nodes = cluster->nodes();
    QCOMPARE(nodes.at(0)->spec().join,
             (QStringList{nodes.at(1)->spec().peerAddress, nodes.at(2)->spec().peerAddress}));
}

// The nodes have files, but no cluster that the first one could rejoin.
void LocalClusterTest::firstNodeFoundsClusterThatNeverServed()
{
    QTemporaryDir folder;
    const LocalClusterSpec spec = specFor(folder, 2);
    {
        Opened before(spec);
    }
    const QDir data(dataFolderIn(QDir(spec.folder).filePath(QStringLiteral("n2"))));
    QVERIFY(data.mkpath(QStringLiteral(".")));
    QFile file(data.filePath(QStringLiteral("anything")));
    QVERIFY(file.open(QIODevice::WriteOnly));
    Opened cluster(spec);
    QVERIFY(cluster->nodes().at(0)->spec().join.isEmpty());
}

void LocalClusterTest::adoptsRunningNodes()
{
    QTemporaryDir folder;
    Opened first(specFor(folder, 2));
    QSignalSpy serving(first.cluster->get(), &LocalCluster::allServing);
    first->startAll();
    QTRY_COMPARE(serving.size(), 1);
    Opened second(specFor(folder, 2));
    QCOMPARE(second->urls(), first->urls());
    QSignalSpy servingToo(second.cluster->get(), &LocalCluster::allServing);
    second->startAll();
    QTRY_COMPARE(servingToo.size(), 1);
    for (int i = 0; i < 2; ++i)
        QCOMPARE(second->nodes().at(i)->pid(), first->nodes().at(i)->pid());
}

void LocalClusterTest::fileOverridesSpec()
{
    QTemporaryDir folder;
    LocalClusterSpec spec = specFor(folder, 2);
    spec.extraArguments = {QStringLiteral("--replicas"), QStringLiteral("2")};
    Opened first(spec);
    spec.nodes = 5;
    spec.cluster = QStringLiteral("other");
    spec.extraArguments.clear();
    Opened second(spec);
    QCOMPARE(second->nodes().size(), 2);
    QCOMPARE(second->spec().cluster, QStringLiteral("local"));
    QCOMPARE(second->spec().extraArguments, (QStringList{QStringLiteral("--replicas"), QStringLiteral("2")}));
}

void LocalClusterTest::updatesReplicationInFile()
{
    using Words = QStringList;
    ClusterFile file;
    QVERIFY(!file.updateReplication({3, 2, 2})); // the defaults need no arguments
    file.arguments = Words{u"--replicas"_s, u"1"_s, u"--transfer-limit"_s, u"5"_s};
    QVERIFY(file.updateReplication({3, 2, 2}));
    QCOMPARE(file.arguments, (Words{u"--replicas"_s, u"3"_s, u"--transfer-limit"_s, u"5"_s}));
    QVERIFY(!file.updateReplication({3, 2, 2}));
    QVERIFY(file.updateReplication({3, 1, 3}));
    QCOMPARE(file.arguments.join(u' '),
             u"--replicas 3 --read-quorum 1 --write-quorum 3 --transfer-limit 5"_s);
}

void LocalClusterTest::addedNodeIsSaved()
{
    QTemporaryDir folder;
    Opened cluster(specFor(folder, 1));
    QSignalSpy added(cluster.cluster->get(), &LocalCluster::nodeAdded);
    const auto node = cluster->addNode();
    QVERIFY(node);
    QCOMPARE((*node)->spec().name, QStringLiteral("n2"));
    QCOMPARE((*node)->spec().join, QStringList{cluster->nodes().first()->spec().peerAddress});
    QCOMPARE(added.size(), 1);
    QTRY_COMPARE((*node)->state(), State::Serving);
    QCOMPARE((*ClusterFile::read(cluster->spec().folder))->nodes.size(), 2);
}

void LocalClusterTest::addedNodeUsesNextFreePort()
{
    QTemporaryDir folder;
    LocalClusterSpec spec = specFor(folder, 1);
    const QList<int> ports = freePorts(2);
    spec.basePort = ports.at(0) - 1; // the port of n1 is free, that of n2 may not be
    spec.peerBasePort = ports.at(1) - 1;
    Opened cluster(spec);
    QVERIFY2(cluster.cluster, cluster.cluster ? "" : qPrintable(cluster.cluster.error().message));
    QTcpServer other;
    other.listen(QHostAddress::LocalHost,
                 static_cast<quint16>(spec.basePort + 2)); // if this fails, the port is in use already
    const auto node = cluster->addNode();
    QVERIFY(node);
    QVERIFY((*node)->spec().httpAddress.section(QLatin1Char(':'), -1).toInt() > spec.basePort + 2);
    QTRY_COMPARE((*node)->state(), State::Serving);

    QTemporaryDir second;
    spec.folder = second.filePath(QStringLiteral("cluster"));
    spec.nodes = 2;
    const auto refused = LocalCluster::open(spec);
    QVERIFY(!refused);
    QVERIFY2(refused.error().message.contains(QStringLiteral("in use")), qPrintable(refused.error().message));
    QVERIFY(!QFile::exists(ClusterFile::pathIn(spec.folder)));
}

void LocalClusterTest::reportsNodeThatCannotStart()
{
    QTemporaryDir folder;
    LocalClusterSpec spec = specFor(folder, 3);
    spec.extraArguments = {QStringLiteral("--fake"), QStringLiteral("die")};
    Opened cluster(spec);
    QSignalSpy failed(cluster.cluster->get(), &LocalCluster::startFailed);
    cluster->startAll();
    QTRY_COMPARE(failed.size(), 1);
    QCOMPARE(failed.first().first().toString().count(QStringLiteral("told to die")), 3);
}

void LocalClusterTest::failedNodeDoesNotStopTheOthers()
{
    QTemporaryDir folder;
    const LocalClusterSpec spec = specFor(folder, 3);
    tellFake(spec, QStringLiteral("n2"), "die");
    Opened cluster(spec);
    QSignalSpy nodeFailed(cluster.cluster->get(), &LocalCluster::nodeFailed);
    QSignalSpy startFailed(cluster.cluster->get(), &LocalCluster::startFailed);
    cluster->startAll();
    QTRY_COMPARE(startFailed.size(), 1);
    QCOMPARE(nodeFailed.size(), 1);
    QCOMPARE(startFailed.first(), nodeFailed.first());
    const QString why = nodeFailed.first().first().toString();
    QVERIFY2(why.startsWith(QStringLiteral("n2 ")) && why.contains(QStringLiteral("told to die")),
             qPrintable(why));
    QCOMPARE(cluster->node(QStringLiteral("n1"))->state(), State::Serving);
    QCOMPARE(cluster->node(QStringLiteral("n3"))->state(), State::Serving);
}

void LocalClusterTest::doesNotWaitForNodeOutsideRing()
{
    QTemporaryDir folder;
    const LocalClusterSpec spec = specFor(folder, 3);
    tellFake(spec, QStringLiteral("n3"), "left");
    Opened cluster(spec);
    QSignalSpy serving(cluster.cluster->get(), &LocalCluster::allServing);
    cluster->startAll();
    QTRY_COMPARE(serving.size(), 1);
    QVERIFY(cluster->node(QStringLiteral("n3"))->isOutsideRing());
}

void LocalClusterTest::reportsMissingProgram()
{
    QTemporaryDir folder;
    LocalClusterSpec spec = specFor(folder, 1);
    spec.program = QStringLiteral("/no/such/ringnode");
    Opened cluster(spec);
    QSignalSpy failed(cluster.cluster->get(), &LocalCluster::startFailed);
    cluster->startAll();
    QTRY_COMPARE(failed.size(), 1);
    cluster->startAll();
    QTRY_COMPARE(failed.size(), 2);
}

void LocalClusterTest::stoppingStoppedClusterEmitsStopped()
{
    QTemporaryDir folder;
    Opened cluster(specFor(folder, 2));
    QSignalSpy stopped(cluster.cluster->get(), &LocalCluster::stopped);
    cluster->stopAll();
    QTRY_COMPARE(stopped.size(), 1);
}

void LocalClusterTest::portsFollowTheBase()
{
    QTemporaryDir folder;
    LocalClusterSpec spec = specFor(folder, 2);
    spec.basePort = baseOfTwoFreePorts();
    spec.peerBasePort = baseOfTwoFreePorts();
    Opened cluster(spec);
    QVERIFY(cluster.cluster);
    QCOMPARE(cluster->nodes().at(1)->spec().httpAddress,
             QStringLiteral("127.0.0.1:%1").arg(spec.basePort + 2));
    QCOMPARE(cluster->nodes().at(1)->spec().peerAddress,
             QStringLiteral("127.0.0.1:%1").arg(spec.peerBasePort + 2));

    QTemporaryDir other;
    spec = specFor(other, 2);
    spec.basePort = 65534;
    spec.peerBasePort = 7100;
    QVERIFY(!LocalCluster::open(spec));
    QVERIFY(!QFile::exists(ClusterFile::pathIn(spec.folder)));
}

void LocalClusterTest::nodesTakeZonesInTurn()
{
    QTemporaryDir folder;
    LocalClusterSpec spec = specFor(folder, 3);
    spec.zones = QStringList{QStringLiteral("A"), QStringLiteral("B")};
    const auto zoneOf = [](const NodeProcess* node) { return node->spec().extraArguments.last(); };
    {
        const Opened cluster(spec);
        QCOMPARE(zoneOf(cluster->nodes().at(1)), QStringLiteral("B"));
    }
    Opened again(specFor(folder, 3)); // from the file
    QCOMPARE(zoneOf(again->nodes().at(2)), QStringLiteral("A"));
    const auto added = again->addNode();
    QVERIFY(added);
    QCOMPARE(zoneOf(*added), QStringLiteral("B"));
}

void LocalClusterTest::avroPortsFollowTheirBase()
{
    QTemporaryDir folder;
    LocalClusterSpec spec = specFor(folder, 2);
    spec.avroBasePort = 8900;
    const auto avroOf = [](const NodeProcess* node) { return node->spec().extraArguments.last(); };
    {
        const Opened cluster(spec);
        QCOMPARE(avroOf(cluster->nodes().at(0)), QStringLiteral("127.0.0.1:8901"));
    }
    Opened again(specFor(folder, 2)); // from the file
    QCOMPARE(avroOf(again->nodes().at(1)), QStringLiteral("127.0.0.1:8902"));
    const auto added = again->addNode();
    QVERIFY(added);
    QCOMPARE(avroOf(*added), QStringLiteral("127.0.0.1:8903"));
}

void LocalClusterTest::doesNotChangeUnusableFolder_data()
{
    QTest::addColumn<QByteArray>("contents");
    QTest::addColumn<int>("code");
    const auto row = [](const char* name, const QByteArray& contents, ErrorCode code) {
        QTest::newRow(name) << contents << static_cast<int>(code);
    };
    row("empty", "", ErrorCode::Foreign);
    row("no json", "hello", ErrorCode::Foreign);
    row("foreign", "{\"nodes\": []}", ErrorCode::Foreign);
    row("newer", "{\"program\": \"ringmaster\", \"format\": 2}", ErrorCode::Newer);
    row("no nodes",
        "{\"program\": \"ringmaster\", \"format\": 1, \"cluster\": \"c\", \"base_port\": 1, "
        "\"peer_base_port\": 1, \"nodes\": []}",
        ErrorCode::Damaged);
    row("a name that leads out",
        "{\"program\": \"ringmaster\", \"format\": 1, \"cluster\": \"c\", \"base_port\": 1, "
        "\"peer_base_port\": 1, \"nodes\": [{\"name\": \"../n1\", \"http\": \"127.0.0.1:1\", "
        "\"peer\": \"127.0.0.1:2\"}]}",
        ErrorCode::Damaged);
    row("no address",
        "{\"program\": \"ringmaster\", \"format\": 1, \"cluster\": \"c\", \"base_port\": 1, "
        "\"peer_base_port\": 1, \"nodes\": [{\"name\": \"n1\", \"http\": \"127.0.0.1\", "
        "\"peer\": \"127.0.0.1:2\"}]}",
        ErrorCode::Damaged);
}

void LocalClusterTest::doesNotChangeUnusableFolder()
{
    QFETCH(QByteArray, contents);
    QTemporaryDir folder;
    const LocalClusterSpec spec = specFor(folder, 1);
    writeFile(spec.folder, contents);
    const auto cluster = LocalCluster::open(spec);
    QVERIFY(!cluster);
    QTEST(static_cast<int>(cluster.error().code), "code");
    QFile file(ClusterFile::pathIn(spec.folder));
    QVERIFY(file.open(QIODevice::ReadOnly));
    QCOMPARE(file.readAll(), contents);
}

void LocalClusterTest::refusesFolderWithOtherFiles()
{
    QTemporaryDir folder;
    LocalClusterSpec spec = specFor(folder, 1);
    QDir().mkpath(spec.folder + QStringLiteral("/photos"));
    const auto cluster = LocalCluster::open(spec);
    QVERIFY(!cluster);
    QCOMPARE(cluster.error().code, ErrorCode::Foreign);
    QCOMPARE(QDir(spec.folder).entryList(QDir::AllEntries | QDir::NoDotAndDotDot),
             QStringList{QStringLiteral("photos")});
}

void LocalClusterTest::reportsFolderThatCannotBeCreated()
{
    QTemporaryDir folder;
    LocalClusterSpec spec = specFor(folder, 1);
    spec.folder = QStringLiteral("/dev/null/cluster");
    const auto cluster = LocalCluster::open(spec);
    QVERIFY(!cluster);
    QVERIFY(cluster.error().message.contains(spec.folder));
}

int main(int argc, char** argv)
{
    return mainOfTestOrNode<LocalClusterTest>(argc, argv);
}
#include "local_cluster_test.moc"
