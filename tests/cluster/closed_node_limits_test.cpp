// SPDX-License-Identifier: GPL-3.0-or-later
// What a real ringnode with TLS and users refuses: unfit options, and too many connections of strangers.
#include "tests/cluster/ringnode_process.h"
#include "tests/support/patience.h"
#include "tests/unit/server/access/door_requests.h"

using namespace ringmaster;
using namespace Qt::StringLiterals;

class ClosedNodeLimitsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void refusesOptionsThatMakeNoSense();
    void strangersDisplaceOnlyStrangersOfTheirAddress();

private:
    TestPki m_pki;
    QTemporaryDir m_folder;
    std::unique_ptr<RingnodeProcess> m_node;
    QByteArray m_token;
};

void ClosedNodeLimitsTest::initTestCase()
{
    m_node = std::make_unique<RingnodeProcess>(
        RingnodeProcess::alone(u"n1"_s, m_folder.path()) + TestPki::nodeArguments(m_pki.node(u"n1"_s)) +
        u"--replicas 1 --redis 127.0.0.1:0 --avro 127.0.0.1:0 --max-unauthenticated 3 "
        "--trusted-proxy 127.0.0.3"_s.split(u' '));
    QVERIFY2(m_node->waitUntilServing(), qPrintable(m_node->log()));
    TlsCaller root{m_node->listening(u"http"_s), m_pki.clientConfiguration(m_pki.user(u"root"_s)), {}};
    QCOMPARE(root.call("PUT /api/v1/users/ann", R"({"role":"writer"})").status, 200);
    m_token = textIn(root.call("POST /api/v1/tokens", R"({"user":"ann","ttl_s":3600})"), "token");
}

void ClosedNodeLimitsTest::refusesOptionsThatMakeNoSense()
{
    const QTemporaryDir folder;
    const QString tls = TestPki::nodeArguments(m_pki.node(u"n2"_s)).join(u' ');
    const std::pair<QString, QString> cases[] = {
        {u"--anonymous reader"_s, u"without TLS"_s},
        {u"--allow-origin *"_s, u"is not an origin"_s},
        {u"--audit-log "_s + folder.filePath(u"missing/audit"_s), u"Cannot append"_s},
        {tls + u" --anonymous writer --redis 0.0.0.0:0"_s, u"--insecure"_s}};
    for (const auto& [options, complaint] : cases) {
        RingnodeProcess node(RingnodeProcess::alone(u"n2"_s, folder.path()) + options.split(u' '));
        QVERIFY(node.waitForEnd());
        QCOMPARE(node.exitCode(), 2);
        QVERIFY2(node.log().contains(complaint), qPrintable(node.log()));
    }
}

void ClosedNodeLimitsTest::strangersDisplaceOnlyStrangersOfTheirAddress()
{
    using Sockets = std::vector<std::unique_ptr<QTcpSocket>>;
    const auto open = [this](Sockets& to, const char* door, auto dial) -> QTcpSocket& {
        to.push_back(dial(m_node->listening(QLatin1StringView(door)), m_pki.clientConfiguration()));
        const auto& socket = static_cast<QSslSocket&>(*to.back());
        (void)QTest::qWaitFor([&] { return socket.isEncrypted(); }, patienceMs);
        return *to.back();
    };
    const auto connected = [](const Sockets& sockets) {
        QByteArray marks;
        for (const auto& socket : sockets)
            marks += socket->state() == QAbstractSocket::ConnectedState ? 'x' : '.';
        return marks;
    };
    const QByteArray whoami = requestText("GET /api/v1/whoami", bearer(m_token));
    const auto dialFromProxy = [](const QString& address, const QSslConfiguration& configuration) {
        return dialTlsFrom(u"127.0.0.3"_s, address, configuration);
    };
    Sockets users, unlimited, strangers;
    for (int i = 0; i < 4; ++i) {
        QVERIFY(converse(open(users, "http", dialTlsFromElsewhere), whoami, "ann").contains("ann"));
        QCOMPARE(converse(open(users, "redis", dialTlsFromElsewhere), "AUTH " + m_token + "\r\n"), "+OK\r\n");
        open(unlimited, "http", dialTls);
        open(unlimited, "http", dialFromProxy);
    }
    QVERIFY(converse(open(strangers, "http", dialTlsFromElsewhere), requestText("GET /health"))
                .contains(" 200 "));
    for (const char* door : {"redis", "avro", "http", "http", "http"})
        open(strangers, door, dialTlsFromElsewhere);
    QTRY_COMPARE(connected(strangers), "...xxx");
    QVERIFY(converse(open(users, "http", dialTlsFromElsewhere), whoami, "ann").contains("ann"));
    QCOMPARE(connected(users) + connected(unlimited), QByteArray(17, 'x'));
    QVERIFY(m_node->waitForLog(u"--max-unauthenticated"_s));
    QCOMPARE(m_node->log().count(u"127.0.0.2 has too many"_s), 1);
}

QTEST_GUILESS_MAIN(ClosedNodeLimitsTest)
#include "closed_node_limits_test.moc"
