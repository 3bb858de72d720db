// SPDX-License-Identifier: GPL-3.0-or-later
// Launches ringnode over ssh, on a real sshd of this machine.
#include "nodecore/admin/launch/ssh/remote_cluster.h"
#include "nodecore/client/node_client.h"
#include "tests/support/paths/paths.h"
#include "tests/support/ssh_server.h"

#include <QTcpServer>

#include <csignal>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

constexpr int patienceMs = 60000;
using Stage = RemoteNodeState::Stage;

} // namespace

class RemoteLaunchTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void init();
    void cleanup();

    void startsNodesThatOutliveTheConnectionAndStopsThem();
    void saysWhatToDoWhenItCannotLaunch_data();
    void saysWhatToDoWhenItCannotLaunch();
    void aNodeWithoutItsDataFoundsNoSecondCluster();
    void serversInAnotherOrderFoundNoSecondCluster();
    void refusesPortsAndFoldersOfOthers();

private:
    void open(const Ssh& ssh);
    void check();
    const RemoteNodeState& node(size_t index = 0) const { return m_cluster->nodes()[index]; }
    [[nodiscard]] bool leaveData(const QString& name) const;
    SharedCredentials root() const;
    QByteArray get(const QByteArray& key);
    [[nodiscard]] bool put(const QByteArray& key);

    std::unique_ptr<SshServer> m_server;
    std::unique_ptr<QTemporaryDir> m_folder;
    RemoteClusterSpec m_spec;
    std::unique_ptr<RemoteCluster> m_cluster;
};

void RemoteLaunchTest::initTestCase()
{
    if (!SshServer::isInstalled())
        QSKIP("openssh-server is not installed");
    m_server = std::make_unique<SshServer>();
    QVERIFY2(m_server->waitUntilListening(), qPrintable(m_server->log()));
}

void RemoteLaunchTest::init()
{
    m_folder = std::make_unique<QTemporaryDir>();
    qputenv("XDG_DATA_HOME", QFile::encodeName(m_folder->filePath(u"here"_s))); // for the authority
    const QList<int> ports = freePorts(1);
    m_spec = {.cluster = u"shop"_s,
              .servers = {SshServer::name(), SshServer::name()},
              .folder = m_folder->filePath(u"it's $HOME; a \"ring\""_s),
              .program = programPath("ringnode"),
              .httpPort = ports.value(0),
              .peerPort = ports.value(0) + 100};
}

// Whatever failed before, no node is left behind.
void RemoteLaunchTest::cleanup()
{
    if (m_cluster) {
        for (const RemoteNodeState& state : m_cluster->nodes()) {
            if (state.found.pid > 0)
                ::kill(static_cast<pid_t>(state.found.pid), SIGKILL);
        }
    }
    m_cluster.reset();
}

void RemoteLaunchTest::open(const Ssh& ssh)
{
    Result<std::unique_ptr<RemoteCluster>> opened = RemoteCluster::open(m_spec, ssh);
    QVERIFY2(opened, qPrintable(opened ? QString() : opened.error().message));
    m_cluster = std::move(*opened);
}

void RemoteLaunchTest::check()
{
    m_cluster->check();
    QTRY_VERIFY_WITH_TIMEOUT(!m_cluster->isBusy(), patienceMs);
}

SharedCredentials RemoteLaunchTest::root() const
{
    return Credentials::load(m_cluster->rootFiles().value_or(CredentialFiles())).value_or(nullptr);
}

bool RemoteLaunchTest::put(const QByteArray& key)
{
    std::optional<ClientResult<ClientValue>> answer;
    NodeClient client(m_cluster->urls());
    client.setCredentials(root());
    client.put(*Key::fromBytes(key), {.bytes = "value"}, {}, {}, this,
               [&](const ClientResult<ClientValue>& written) { answer = written; });
    return QTest::qWaitFor([&] { return answer.has_value(); }, patienceMs) && answer->has_value();
}

// What a node of the cluster leaves in its folder.
bool RemoteLaunchTest::leaveData(const QString& name) const
{
    const QDir folder(m_spec.folder + u'/' + name);
    QFile cluster(folder.filePath(u"cluster.name"_s));
    return folder.mkpath(u"data"_s) && cluster.open(QIODevice::WriteOnly) && cluster.write("shop\n") > 0;
}

QByteArray RemoteLaunchTest::get(const QByteArray& key)
{
    std::optional<QByteArray> value;
    NodeClient client(m_cluster->urls());
    client.setCredentials(root());
    client.get(*Key::fromBytes(key), {}, this, [&](const ClientResult<ClientValue>& read) {
        value = read && read->siblings.size() == 1 ? read->siblings.first().value : "(none)";
    });
    return QTest::qWaitFor([&] { return value.has_value(); }, patienceMs) ? *value : "(no answer)";
}

void RemoteLaunchTest::startsNodesThatOutliveTheConnectionAndStopsThem()
{
    open(m_server->client());
    check();
    QCOMPARE(node().problem, QString());
    QVERIFY(node().found.version.startsWith(u"ringnode "_s));
    QVERIFY(!QFileInfo::exists(m_spec.folder)); // a check changes nothing
    QVERIFY(m_cluster->canStart());
    QVERIFY(m_cluster->commands().contains(u"--name n1"_s));

    m_cluster->start();
    QTRY_VERIFY_WITH_TIMEOUT(!m_cluster->isBusy(), patienceMs);
    for (size_t i = 0; i < 2; ++i)
        QVERIFY2(node(i).stage == Stage::Serving, qPrintable(node(i).problem));
    QVERIFY(usesTls(m_cluster->urls().first()));
    QVERIFY(put("greeting"));
    QCOMPARE(QDir(node().node.folder + u"/tls"_s).entryList(QDir::Files),
             (QStringList{u"ca.crt"_s, u"node.crt"_s, u"node.key"_s}));

    open(m_server->client()); // another window finds them
    check();
    QCOMPARE(node(1).stage, Stage::Serving);
    QVERIFY(!m_cluster->canStart());
    m_cluster->stop();
    QTRY_VERIFY_WITH_TIMEOUT(!m_cluster->isBusy(), patienceMs);
    QCOMPARE(node().stage, Stage::Ready);
    QCOMPARE(node().found.pid, 0);
    QVERIFY(node().found.holdsData);

    const QString authority = m_cluster->authorityFolder(); // another machine does not have it
    QVERIFY(QDir().rename(authority, authority + u".away"_s));
    check();
    QVERIFY2(node().problem.contains(u"trusts an authority that is not in"_s), qPrintable(node().problem));
    QVERIFY(!m_cluster->canStart());
    QVERIFY(QDir().rename(authority + u".away"_s, authority));
    check();

    m_cluster->start(); // again, with their data
    QTRY_VERIFY_WITH_TIMEOUT(!m_cluster->isBusy(), patienceMs);
    QVERIFY2(node().stage == Stage::Serving, qPrintable(node().problem));
    QCOMPARE(get("greeting"), "value");
}

void RemoteLaunchTest::saysWhatToDoWhenItCannotLaunch_data()
{
    QTest::addColumn<int>("client");
    QTest::addColumn<QString>("program");
    QTest::addColumn<QStringList>("words");
    QTest::newRow("the host key has changed")
        << 1 << QString() << QStringList{u"has changed"_s, u"ssh-keygen -f"_s};
    QTest::newRow("the host key is unknown") << 2 << QString() << QStringList{u"run \"ssh loopback\" once"_s};
    QTest::newRow("the login is refused")
        << 3 << QString() << QStringList{u"refused the login"_s, u"ssh-copy-id"_s};
    QTest::newRow("ringnode is missing")
        << 0 << u"/nowhere/ringnode"_s
        << QStringList{u"There is no /nowhere/ringnode"_s, u"Install Ringmaster"_s};
    QTest::newRow("ringnode is in no folder of the path")
        << 0 << u"ringnode-of-nobody"_s << QStringList{u"in no folder of the PATH"_s, u"/usr/bin"_s};
    QTest::newRow("the program is another one")
        << 0 << u"/bin/ls"_s << QStringList{u"cannot be run as ringnode"_s};
}

void RemoteLaunchTest::saysWhatToDoWhenItCannotLaunch()
{
    QFETCH(int, client);
    QFETCH(QString, program);
    QFETCH(QStringList, words);
    if (!program.isEmpty())
        m_spec.program = program;
    const QList<Ssh> clients{m_server->client(), m_server->clientOfAnotherHost(), m_server->newClient(),
                             m_server->clientWithoutAccess()};
    open(clients.at(client));
    check();
    QCOMPARE(node().stage, Stage::Blocked);
    for (const QString& part : words)
        QVERIFY2(node().problem.contains(part), qPrintable(node().problem));
    QVERIFY(!m_cluster->canStart());
}

void RemoteLaunchTest::aNodeWithoutItsDataFoundsNoSecondCluster()
{
    QVERIFY(leaveData(u"n2"_s));
    open(m_server->client());
    check();
    QCOMPARE(node(0).stage, Stage::Ready);
    QCOMPARE(node(0).node.join, QStringList(node(1).node.peerAddress()));
}

void RemoteLaunchTest::serversInAnotherOrderFoundNoSecondCluster()
{
    QVERIFY(leaveData(u"n3"_s)); // there are only n1 and n2 now
    open(m_server->client());
    check();
    QVERIFY(!m_cluster->canStart());
    QVERIFY2(node().problem.contains(u"in the same order"_s), qPrintable(node().problem));
}

void RemoteLaunchTest::refusesPortsAndFoldersOfOthers()
{
    QTcpServer other;
    QVERIFY(other.listen(QHostAddress::LocalHost, static_cast<quint16>(m_spec.httpPort)));
    QVERIFY(QDir().mkpath(m_spec.folder + u"/n2/data"_s));
    open(m_server->client());
    check();
    QVERIFY2(node(0).problem.contains(u"Port %1"_s.arg(m_spec.httpPort)), qPrintable(node(0).problem));
    QVERIFY2(node(1).problem.contains(u"holds a node that was not started from here"_s),
             qPrintable(node(1).problem));
}

QTEST_GUILESS_MAIN(RemoteLaunchTest)
#include "remote_launch_test.moc"
