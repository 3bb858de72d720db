// SPDX-License-Identifier: GPL-3.0-or-later
// The real ringctl pki and ringnode: closed by default, TLS on every port, renewal without a restart.
#include "tests/cluster/ringctl_runner.h"
#include "tests/cluster/ringnode_process.h"
#include "tests/support/patience.h"
#include "tests/support/test_pki.h"

#include <QSslSocket>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

quint16 portOf(RingnodeProcess& node, const QString& door)
{
    return node.listening(door).section(u':', -1).toUShort();
}

// Returns all that arrives until the node closes the connection.
QByteArray answerTo(QTcpSocket& socket, const QByteArray& request)
{
    socket.write(request);
    (void)QTest::qWaitFor([&] { return socket.state() == QAbstractSocket::UnconnectedState; }, patienceMs);
    return socket.readAll();
}

QByteArray httpRequest(const QByteArray& line, const QByteArray& fields = {})
{
    return line + " HTTP/1.1\r\nHost: db1.example.org\r\nConnection: close\r\n" + fields + "\r\n";
}

} // namespace

class CertificatesTest : public QObject {
    Q_OBJECT

    QTemporaryDir m_folder;
    QString file(const char* name) const { return m_folder.filePath(u"pki/"_s + QLatin1StringView(name)); }
    RingctlResult pki(const QString& command, const QString& arguments = {}) const
    {
        return ringctl(QStringList{u"pki"_s, command, file("")} + arguments.split(u' ', Qt::SkipEmptyParts));
    }
    QStringList nodeArguments(const QString& more) const
    {
        return QStringList{
                   u"--name"_s,     u"n1"_s,
                   u"--replicas"_s, u"1"_s,
                   u"--data"_s,     m_folder.filePath(QString::fromLatin1(QTest::currentTestFunction()))} +
               more.split(u' ');
    }
    QStringList closedNodeArguments() const
    {
        return nodeArguments(
                   u"--http 127.0.0.1:0 --peer 127.0.0.1:0 --redis 127.0.0.1:0 --avro 127.0.0.1:0"_s) +
               TestPki::nodeArguments({file("n1.crt"), file("n1.key"), file("ca.crt")});
    }
    std::unique_ptr<QSslSocket> asRoot(quint16 port, const QByteArrayList& protocols = {}) const
    {
        QSslConfiguration configuration = QSslConfiguration::defaultConfiguration();
        configuration.setCaCertificates(QSslCertificate::fromPath(file("ca.crt")));
        configuration.setAllowedNextProtocols(protocols);
        auto socket = std::make_unique<QSslSocket>();
        socket->setSslConfiguration(configuration);
        socket->setLocalCertificate(file("root.crt"));
        socket->setPrivateKey(file("root.key"), QSsl::Ec);
        socket->connectToHostEncrypted(u"127.0.0.1"_s, port);
        (void)socket->waitForEncrypted(patienceMs);
        return socket;
    }

private Q_SLOTS:
    void initTestCase()
    {
        QCOMPARE(pki(u"init"_s).exitCode, 0);
        QCOMPARE(pki(u"issue"_s, u"--node n1 --host db1.example.org,10.0.0.5 --days 5"_s).exitCode, 0);
    }

    void keysAreSecretAndNeverOverwritten()
    {
        const QByteArray keys = readPemFile(file("ca.key")).value() + readPemFile(file("n1.key")).value();
        QCOMPARE(pki(u"init"_s).exitCode, 6);
        QCOMPARE(pki(u"issue"_s, u"--user n1"_s).exitCode, 6);
        for (const char* wrong : {"--node ca", "--node ../n2", "--node n2 --host a:80", "--user u --host a",
                                  "--node n2 --user u", "--node n2 --days 0"})
            QCOMPARE(pki(u"issue"_s, QString::fromLatin1(wrong)).exitCode, 2);
        QCOMPARE(readPemFile(file("ca.key")).value() + readPemFile(file("n1.key")).value(), keys);
        QVERIFY(!QFile::exists(file("n2.key")));
        for (const char* key : {"ca.key", "root.key", "n1.key"})
            QVERIFY(!(QFile::permissions(file(key)) & (QFile::ReadGroup | QFile::ReadOther)));
        QVERIFY(pki(u"show"_s).output.contains("db1.example.org, 10.0.0.5, n1, localhost"));
    }

    void aNodeIsClosedByDefault()
    {
        for (const QString& door : {u"--http"_s, u"--peer"_s, u"--redis"_s, u"--avro"_s}) {
            RingnodeProcess node(nodeArguments(door + u" 0.0.0.0:0"_s));
            QVERIFY(node.waitForEnd());
            QCOMPARE(node.exitCode(), 2);
            QVERIFY2(node.log().contains(door + u" 0.0.0.0:0 can be reached"_s), qPrintable(node.log()));
        }
        QVERIFY(!QFile::exists(m_folder.filePath(QString::fromLatin1(QTest::currentTestFunction()))));
    }

    void anInsecureNodeSaysSo()
    {
        RingnodeProcess node(nodeArguments(u"--http 127.0.0.1:0 --peer 127.0.0.1:0 --insecure"_s));
        QVERIFY(node.waitUntilServing());
        QVERIFY(node.log().contains(u"runs with --insecure"_s));
        const RingctlResult status = ringctl({u"status"_s}, {}, u"http://"_s + node.listening(u"http"_s));
        QVERIFY2(status.output.contains("INSECURE: n1 runs"), status.output + status.errors);
    }

    void everyPortSpeaksTls()
    {
        RingnodeProcess node(closedNodeArguments());
        QVERIFY(node.waitUntilServing());
        const quint16 http = portOf(node, u"http"_s);
        const auto client = asRoot(http, {"h2", "http/1.1"});
        QCOMPARE(client->sessionProtocol(), QSsl::TlsV1_3);
        QCOMPARE(client->sslConfiguration().nextNegotiatedProtocol(), "http/1.1");
        QVERIFY(answerTo(*client, httpRequest("GET /api/v1/stats"))
                    .contains(R"("security":{"tls":true,"insecure":false)"));
        QVERIFY(
            answerTo(*asRoot(http), httpRequest("GET /metrics")).contains("\nringmaster_certificate_expiry"));
        const auto writeFrom = [&](const QByteArray& origin) {
            return answerTo(*asRoot(http), httpRequest("PUT /api/v1/kv/k",
                                                       "Content-Length: 0\r\nOrigin: " + origin + "\r\n"));
        };
        QVERIFY(writeFrom("https://db1.example.org").startsWith("HTTP/1.1 2"));
        QVERIFY(writeFrom("http://db1.example.org").startsWith("HTTP/1.1 403"));
        QCOMPARE(answerTo(*asRoot(portOf(node, u"redis"_s)), "PING\r\nQUIT\r\n"), "+PONG\r\n+OK\r\n");
        QVERIFY(asRoot(portOf(node, u"avro"_s))->isEncrypted());

        const auto listener = asRoot(http);
        listener->write(
            "GET /api/v1/events HTTP/1.1\r\nHost: n1\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"
            "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n");
        QTRY_VERIFY_WITH_TIMEOUT(listener->peek(1 << 16).contains("\"hello\""), patienceMs);

        QTcpSocket plain;
        plain.connectToHost(u"127.0.0.1"_s, http);
        QVERIFY(answerTo(plain, httpRequest("GET /health")).contains("use https://"));
    }

    void aRenewedCertificateNeedsNoRestart()
    {
        RingnodeProcess node(closedNodeArguments());
        QVERIFY(node.waitUntilServing());
        QVERIFY(node.log().contains(u"certificate expires on"_s));
        node.signal(SIGHUP);
        QVERIFY(node.waitForLog(u"loaded the TLS files again"_s));
        QCOMPARE(pki(u"renew"_s, u"n1"_s).exitCode, 0);
        QTRY_COMPARE_WITH_TIMEOUT(node.log().count(u"loaded the TLS files again"_s), 2, patienceMs);
        const QSslCertificate shown = asRoot(portOf(node, u"http"_s))->peerCertificate();
        QVERIFY(shown.expiryDate() > QDateTime::currentDateTimeUtc().addDays(300));
        QVERIFY(shown.subjectAlternativeNames().values().contains(u"db1.example.org"_s));
    }

    void aRevokedKeyIsShutOutAndItsNameIsFree()
    {
        RingnodeProcess node(closedNodeArguments());
        QVERIFY(node.waitUntilServing());
        const quint16 http = portOf(node, u"http"_s);
        const auto thief = asRoot(http);
        QCOMPARE(pki(u"renew"_s, u"root"_s).exitCode, 0); // the thief has the earlier certificate
        QCOMPARE(pki(u"revoke"_s, u"root"_s).exitCode, 0);
        QCOMPARE(pki(u"revoke"_s, u"root"_s).exitCode, 2);
        QVERIFY(node.waitForLog(u"revoked keys: 1"_s));
        QCOMPARE(answerTo(*thief, httpRequest("GET /api/v1/whoami")), "");
        QCOMPARE(pki(u"issue"_s, u"--user root"_s).exitCode, 0);
        QVERIFY(answerTo(*asRoot(http), httpRequest("GET /api/v1/whoami")).contains("admin"));

        TestPki::write(file("ca.crt"), "revoked 12ab n2\n" + readPemFile(file("ca.crt")).value());
        QVERIFY(node.waitForLog(u"damaged line about a revoked key"_s));
    }
};

QTEST_GUILESS_MAIN(CertificatesTest)
#include "certificates_test.moc"
