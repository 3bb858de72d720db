// SPDX-License-Identifier: GPL-3.0-or-later
// Requests and events of a real node with TLS, through a real sshd.
#include "nodecore/client/event_stream.h"
#include "nodecore/io/httpclient/keyring.h"
#include "nodecore/io/httpclient/node_pool.h"
#include "nodecore/io/httpclient/tunnels.h"
#include "tests/cluster/closed_nodes.h"
#include "tests/cluster/servers/ssh_laptop.h"
#include "tests/support/patience.h"

#include <QSignalSpy>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

// On a new connection. Returns the status, or the failure.
QString putThrough(const QUrl& node)
{
    NodePool pool;
    QString outcome;
    pool.send(node, {.method = "PUT", .target = "/api/v1/kv/k", .headers = {}, .body = "v"},
              std::chrono::seconds(20), [&outcome](const NodeResult& result) {
                  if (result)
                      outcome = QString::number(result->status);
                  else if (result.error().kind != NodeFailure::Kind::NotConnected)
                      outcome = u"sent: "_s + result.error().detail;
                  else
                      outcome =
                          result.error().tls == TlsProblem::None ? u"not sent"_s : result.error().detail;
              });
    return QTest::qWaitFor([&outcome] { return !outcome.isEmpty(); }, patienceMs) ? outcome : u"no result"_s;
}

} // namespace

class SshTunnelTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void carriesRequestsAndEvents();
    void verifiesTheCertificateAgainstTheNodesAddress();
    void sendsNothingToADeadNode();
    void isRenewedAfterALostConnection();
    void closesItsPort();
    void outlastsTheTunnelOfAnotherShell();
    void explainsAServerThatForbidsTunnels();

private:
    QString open(ServerShell& shell, const QUrl& node) const
    {
        const Result<void> opened = shell.openTunnel(u"db"_s, node, {});
        return opened ? QString() : opened.error().message;
    }

    TestNetwork m_network;
    ClosedNodes m_nodes{m_network};
    std::unique_ptr<SshServer> m_server;
    std::unique_ptr<SshLaptop> m_laptop;
    QUrl m_node; // on 127.0.0.2, so its certificate is not for the tunnel's address
};

void SshTunnelTest::initTestCase()
{
    if (!SshServer::isInstalled())
        QSKIP("sshd is not installed");
    m_server = std::make_unique<SshServer>(u"LogLevel DEBUG1"_s);
    m_laptop = std::make_unique<SshLaptop>(*m_server);
    QVERIFY(m_server->waitUntilListening());
    QVERIFY(m_nodes.start(1));
    QVERIFY(m_nodes.start(2));
    m_node = QUrl(m_nodes.url(2));
    const auto root = Credentials::load({m_nodes.authority(), m_nodes.file(u"root.crt"_s), {}});
    QVERIFY(root);
    keyring::setDefault(*root);
}

void SshTunnelTest::carriesRequestsAndEvents()
{
    const auto shell = m_laptop->shell();
    QCOMPARE(open(*shell, m_node), QString());
    const auto connections = [this] { return m_server->log().count("target 127.0.0.2 port"_L1); };
    const qsizetype before = connections();
    EventStream stream;
    const QSignalSpy events(&stream, &EventStream::eventReceived);
    stream.follow(m_node);
    QCOMPARE(putThrough(m_node), u"200"_s);
    QTRY_VERIFY(!events.isEmpty());
    QCOMPARE(connections(), before + 2);
}

void SshTunnelTest::verifiesTheCertificateAgainstTheNodesAddress()
{
    // The tunnel ends at n1, whose certificate is for 127.0.0.1.
    const auto port = static_cast<quint16>(QUrl(m_nodes.url(1)).port());
    tunnels::add(m_node, port);
    const QString outcome = putThrough(m_node);
    tunnels::remove(m_node, port);
    QCOMPARE(outcome, u"its certificate is not for 127.0.0.2"_s);
}

void SshTunnelTest::sendsNothingToADeadNode()
{
    const auto shell = m_laptop->shell();
    const QUrl dead(u"https://127.0.0.1:%1"_s.arg(freePorts(1).value(0)));
    QCOMPARE(open(*shell, dead), QString());
    QCOMPARE(putThrough(dead), u"not sent"_s);
}

void SshTunnelTest::isRenewedAfterALostConnection()
{
    const auto shell = m_laptop->shell();
    QCOMPARE(open(*shell, m_node), QString());
    const std::optional<quint16> port = tunnels::portFor(m_node);
    QCOMPARE(open(*shell, m_node), QString());
    QCOMPARE(tunnels::portFor(m_node), port);
    QVERIFY(!shell->run({.server = u"db"_s, .script = connectionEndingScript()}));
    QCOMPARE(putThrough(m_node), u"not sent"_s);
    QTRY_COMPARE(open(*shell, m_node) + putThrough(m_node), u"200"_s);
}

void SshTunnelTest::closesItsPort()
{
    const auto shell = m_laptop->shell();
    QCOMPARE(open(*shell, m_node), QString());
    const QString entrance = u"127.0.0.1:%1"_s.arg(tunnels::portFor(m_node).value_or(0));
    QVERIFY(!canListen(entrance));
    shell->closeTunnel(m_node);
    QVERIFY(!tunnels::portFor(m_node));
    QTRY_VERIFY(canListen(entrance));
}

void SshTunnelTest::outlastsTheTunnelOfAnotherShell()
{
    auto shell = m_laptop->shell();
    QCOMPARE(open(*shell, m_node), QString());
    const std::optional<quint16> port = tunnels::portFor(m_node);
    QCOMPARE(open(*m_laptop->shell(), m_node), QString());
    QCOMPARE(tunnels::portFor(m_node), port);
    shell.reset();
    QVERIFY(!tunnels::portFor(m_node));
}

void SshTunnelTest::explainsAServerThatForbidsTunnels()
{
    SshServer server(u"AllowTcpForwarding no"_s);
    QVERIFY(server.waitUntilListening());
    SshLaptop laptop(server);
    const QString error = open(*laptop.shell(), m_node);
    QVERIFY2(error.contains("AllowTcpForwarding yes"_L1), qPrintable(error));
}

QTEST_GUILESS_MAIN(SshTunnelTest)
#include "ssh_tunnel_test.moc"
