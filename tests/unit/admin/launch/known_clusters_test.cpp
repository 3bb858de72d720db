// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/launch/local/cluster_file.h"
#include "nodecore/admin/launch/local/known_clusters.h"
#include "nodecore/admin/launch/local/local_cluster.h"
#include "tests/support/patience.h"
#include "tests/unit/admin/launch/fake_ringnode.h"

#include <QDir>
#include <QProcess>
#include <QRegularExpression>
#include <QSignalSpy>
#include <QTemporaryDir>

using namespace ringmaster;
using namespace Qt::StringLiterals;

class KnownClustersTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        m_home = std::make_unique<QTemporaryDir>();
        qputenv("XDG_DATA_HOME", QFile::encodeName(m_home->path()));
    }

    void listsMostRecentFolderFirst()
    {
        QCOMPARE(rememberedClusterFolders(), QStringList());
        for (const char* name : {"a", "b", "./a/", "c"})
            rememberClusterFolder(m_home->filePath(QString::fromLatin1(name)));
        QCOMPARE(rememberedClusterFolders(),
                 (QStringList{m_home->filePath(u"c"_s), m_home->filePath(u"a"_s), m_home->filePath(u"b"_s)}));
    }

    void treatsDamagedListAsEmpty()
    {
        rememberClusterFolder(u"/a"_s);
        QFile memory(m_home->filePath(u"ringmaster/clusters.json"_s));
        QVERIFY(memory.open(QIODevice::WriteOnly));
        memory.write("{\"folders\": 1");
        memory.close();
        QCOMPARE(rememberedClusterFolders(), QStringList());
        rememberClusterFolder(u"/b"_s);
        QCOMPARE(rememberedClusterFolders(), QStringList{u"/b"_s});
    }

    void remembersNothingWithoutHomeDirectory()
    {
        const QByteArray home = qgetenv("HOME");
        qunsetenv("HOME");
        qunsetenv("XDG_DATA_HOME");
        QTest::failOnWarning(QRegularExpression(u".*"_s));
        rememberClusterFolder(u"/a"_s);
        const QStringList known = knownClusterFolders({});
        qputenv("HOME", home);
        QCOMPARE(known, QStringList());
    }

    void listsOnlyFoldersWithCluster()
    {
        QVERIFY(makeCluster(u"ringmaster/local"_s));
        QVERIFY(makeCluster(u"b"_s));
        rememberClusterFolder(m_home->filePath(u"b"_s));
        rememberClusterFolder(m_home->filePath(u"gone"_s));
        QCOMPARE(knownClusterFolders({}),
                 (QStringList{m_home->filePath(u"ringmaster/local"_s), m_home->filePath(u"b"_s)}));
    }

    void findsClusterOfRunningNode()
    {
        const QString program = m_home->filePath(u"ringnode"_s);
        QVERIFY(QFile::link(QCoreApplication::applicationFilePath(), program));
        LocalClusterSpec spec;
        spec.folder = m_home->filePath(u"c"_s);
        spec.nodes = 1;
        spec.basePort = 0;
        spec.peerBasePort = 0;
        spec.program = program;
        const auto cluster = LocalCluster::open(spec);
        QVERIFY(cluster);
        QSignalSpy serving(cluster->get(), &LocalCluster::allServing);
        (*cluster)->startAll();
        QVERIFY(serving.wait(patienceMs));

        const NodeProcess* started = (*cluster)->nodes().first();
        std::optional<RunningNode> found;
        for (const RunningNode& node : runningNodes()) {
            if (node.pid == started->pid())
                found = node;
        }
        QVERIFY(found);
        QCOMPARE(found->name, u"n1"_s);
        QCOMPARE(found->httpAddress, started->spec().httpAddress);
        QCOMPARE(found->clusterFolder(), spec.folder);
        QCOMPARE(knownClusterFolders({*found}), QStringList{spec.folder});

        QSignalSpy stopped(cluster->get(), &LocalCluster::stopped);
        (*cluster)->stopAll();
        QVERIFY(stopped.wait(patienceMs));
    }

    void readsEnvironmentAndDefaultsOfRunningNode()
    {
        const QString program = m_home->filePath(u"ringnode"_s);
        QVERIFY(QFile::link(QCoreApplication::applicationFilePath(), program));
        QProcess process;
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert(u"RINGNODE_HTTP"_s, u"127.0.0.1:1234"_s);
        environment.insert(u"RINGNODE_CLUSTER"_s, u"prod"_s);
        process.setProcessEnvironment(environment);
        process.start(program,
                      {u"--name"_s, u"bare"_s, u"--data"_s, m_home->path(), u"--http=127.0.0.1:0"_s});
        QVERIFY(process.waitForStarted(patienceMs));
        std::optional<RunningNode> found;
        for (const RunningNode& node : runningNodes()) {
            if (node.pid == process.processId())
                found = node;
        }
        process.kill();
        QVERIFY(process.waitForFinished(patienceMs));
        QVERIFY(found);
        QCOMPARE(found->name, u"bare"_s);
        QCOMPARE(found->cluster, u"prod"_s);
        QCOMPARE(found->httpAddress, u"127.0.0.1:0"_s); // the command line wins
    }

private:
    bool makeCluster(const QString& name) const
    {
        const ClusterFile file{u"local"_s, 0, 0, {}, {{u"n1"_s, u"127.0.0.1:1"_s, u"127.0.0.1:2"_s}}};
        return QDir(m_home->path()).mkpath(name) && file.write(m_home->filePath(name));
    }

    std::unique_ptr<QTemporaryDir> m_home;
};

int main(int argc, char** argv)
{
    return mainOfTestOrNode<KnownClustersTest>(argc, argv);
}
#include "known_clusters_test.moc"
