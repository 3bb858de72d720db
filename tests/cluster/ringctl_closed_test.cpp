// SPDX-License-Identifier: GPL-3.0-or-later
// ringctl against real nodes with TLS and users, and what such nodes ask of each other over HTTP.
#include "nodecore/admin/rolling/surveyor.h"
#include "nodecore/client/event_stream.h"
#include "nodecore/io/httpclient/keyring.h"
#include "tests/cluster/closed_nodes.h"
#include "tests/support/paths/paths.h"
#include "tests/support/patience.h"
#include "tests/support/test_pki.h"

#include <QSslServer>
#include <QSslSocket>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

QStringList words(const char* line)
{
    return QString::fromUtf8(line).split(u' ');
}

// Empty if ringctl has ended with this code and has printed this text; otherwise what it did instead.
QByteArray unless(const RingctlResult& result, int code, const QByteArray& text = {})
{
    const QByteArray all = result.output + result.errors;
    return result.exitCode == code && all.contains(text) ? QByteArray()
                                                         : QByteArray::number(result.exitCode) + ": " + all;
}

#define VERIFY_ENDS(...)                                                                                     \
    do {                                                                                                     \
        const QByteArray instead = unless(__VA_ARGS__);                                                      \
        QVERIFY2(instead.isEmpty(), instead.constData());                                                    \
    } while (false)

// Collects what clients send after the handshake, if there is one, and answers nothing.
class Eavesdropper {
public:
    explicit Eavesdropper(std::unique_ptr<QTcpServer> server)
        : m_server(std::move(server))
    {
        m_server->listen(QHostAddress::Any);
        QObject::connect(m_server.get(), &QTcpServer::pendingConnectionAvailable, m_server.get(), [this] {
            QTcpSocket* socket = m_server->nextPendingConnection();
            QObject::connect(socket, &QTcpSocket::readyRead, socket, [this, socket] {
                heard += socket->readAll();
                socket->disconnectFromHost();
            });
        });
    }
    QString at(const QString& origin) const
    {
        return origin + u':' + QString::number(m_server->serverPort());
    }

    QByteArray heard;

private:
    std::unique_ptr<QTcpServer> m_server;
};

std::unique_ptr<QSslServer> serverWith(const TestPki& pki, const TlsFiles& files)
{
    auto server = std::make_unique<QSslServer>();
    QSslConfiguration configuration = pki.clientConfiguration(files);
    configuration.setPeerVerifyMode(QSslSocket::VerifyNone);
    server->setSslConfiguration(configuration);
    return server;
}

} // namespace

class RingctlClosedTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void cleanup();

    void commandsWorkOverTls_data();
    void commandsWorkOverTls();
    void usersGrantsAndTokensAreManaged();
    void changesAtTheSameTimeAreAllKept();
    void aRestoreOfTheUsersIsAudited();
    void aNodeWithoutTlsIsToldWhatItLacks();
    void aSurveyAsksNewMembersOverTls();
    void aPasswordIsTypedWithoutEcho();
    void eachMistakeHasItsMessageAndExitCode();
    void aTokenReachesOnlyAVerifiedNode();
    void nothingIsSentToARevokedNode();
    void aBackupLeavesOutARevokedMember();
    void aNodeAsksAMemberToJoinWithItsOwnCertificate();
    void aMovedNodeIsComparedWithTheMembers();

private:
    TestNetwork m_network;
    ClosedNodes m_nodes{m_network};
};

void RingctlClosedTest::initTestCase()
{
    QVERIFY(m_nodes.start(1));
    QVERIFY(m_nodes.start(2));
    QTRY_COMPARE_WITH_TIMEOUT(m_nodes.asRoot(words("put greeting hello --replace")).exitCode, 0, patienceMs);
    QVERIFY(m_nodes.addUser(u"ada"_s, u"reader"_s, "correct horse"));
}

void RingctlClosedTest::cleanup()
{
    qunsetenv("RINGCTL_TOKEN");
    qunsetenv("RINGCTL_PASSWORD");
}

void RingctlClosedTest::commandsWorkOverTls_data()
{
    QTest::addColumn<QByteArray>("printed");
    QTest::newRow("get greeting") << QByteArray("hello");
    QTest::newRow("export -") << QByteArray("greeting");
    QTest::newRow("status") << QByteArray("n2");
    // These ask each member at the address that the cluster has named.
    QTest::newRow("status --json") << QByteArray("\"store\": {");
    QTest::newRow("latency") << QByteArray("n2");
    QTest::newRow("repair") << QByteArray("n2");
    QTest::newRow("hints") << QByteArray();
    QTest::newRow("bench --seconds 1 --connections 2 --keys 8 --json") << QByteArray("\"errors\": {\n    }");
    QTest::newRow("check --seconds 1") << QByteArray();
    QTest::newRow("record FILE --seconds 1") << QByteArray("2 nodes");
}

void RingctlClosedTest::commandsWorkOverTls()
{
    QFETCH(QByteArray, printed);
    const RingctlResult result = m_nodes.asRoot(
        words(QTest::currentDataTag()).replaceInStrings(u"FILE"_s, m_nodes.file(u"run.jsonl"_s)));
    VERIFY_ENDS(result, 0, printed);
    QVERIFY(!QByteArray(result.output + result.errors).contains("does not answer"));
}

void RingctlClosedTest::usersGrantsAndTokensAreManaged()
{
    VERIFY_ENDS(m_nodes.asRoot(words("whoami")), 0, "root: admin\n");
    VERIFY_ENDS(m_nodes.asRoot(words("user add shop --role none --no-password")), 0, "shop: none\n");
    VERIFY_ENDS(m_nodes.asRoot(words("user add shop --role admin --no-password")), 6, "exists");
    VERIFY_ENDS(m_nodes.asRoot(words("user set shpo --role admin")), 3, "no user shpo");
    VERIFY_ENDS(m_nodes.asRoot(words("user add boss --role king")), 2, "reader, writer");
    VERIFY_ENDS(m_nodes.asRoot(words("grant add shop cart: --role writer")), 0, "writer of cart:");
    VERIFY_ENDS(m_nodes.asRoot(words("grant add shop greet --role reader")), 0, "reader of greet");
    VERIFY_ENDS(m_nodes.asRoot(words("user list")), 0, "writer of cart:, reader of greet");
    VERIFY_ENDS(m_nodes.asRoot(words("token create shop --ttl soon")), 2, "--ttl");
    const RingctlResult created = m_nodes.asRoot(words("token create shop --ttl 1h --label checkout"));
    VERIFY_ENDS(created, 0, "cannot be shown again");

    qputenv("RINGCTL_TOKEN", created.output);
    VERIFY_ENDS(m_nodes.asStranger(words("put cart:1 milk")), 0);
    VERIFY_ENDS(m_nodes.asStranger(words("put greeting bye")), 8);
    VERIFY_ENDS(m_nodes.asRoot(words("grant remove shop cart:")), 0, "shop: none; reader of greet\n");
    VERIFY_ENDS(m_nodes.asRoot(words("grant remove shop cart:")), 3);
    VERIFY_ENDS(m_nodes.asRoot(words("user set shop --role writer")), 0, "shop: writer");
    const RingctlResult listed = m_nodes.asStranger(words("token list"));
    VERIFY_ENDS(listed, 0, "checkout");
    const QString id = QString::fromUtf8(listed.output).section(u'\n', 1, 1).section(u' ', 0, 0);
    VERIFY_ENDS(m_nodes.asRoot(words("token revoke") << id), 0);
    QTRY_COMPARE_WITH_TIMEOUT(m_nodes.asStranger(words("whoami")).exitCode, 7, patienceMs);
    const QString leaked = QString::fromUtf8(m_nodes.asRoot(words("token create shop")).output).trimmed();
    const RingctlResult revoked = m_nodes.asRoot(words("token revoke") << leaked);
    VERIFY_ENDS(revoked, 0, "revoked ");
    QVERIFY(!revoked.output.contains(leaked.toUtf8()));
    VERIFY_ENDS(m_nodes.asRoot(words("user remove shop")), 2, "--yes");
    VERIFY_ENDS(m_nodes.asRoot(words("user remove shop --yes")), 0, "removed shop");
}

void RingctlClosedTest::changesAtTheSameTimeAreAllKept()
{
    // Runs the command six times at once, with $i from 1 to 6 and $url alternating between the nodes.
    const auto atOnce = [this](const QString& command) {
        return ringctlInShell(
            u"cd '%1'; export RINGCTL_CA=ca.crt RINGCTL_CERT=root.crt; url=%2; other=%3; "
            "for i in 1 2 3 4 5 6; do '%5' %4 & "
            "was=$url; url=$other; other=$was; done; wait"_s.arg(
                m_nodes.file(u"."_s), m_nodes.url(1), m_nodes.url(2), command, programPath("ringctl")),
            {});
    };
    QCOMPARE(atOnce(u"user add team --role none --no-password --url $url"_s).output.count("team: none"), 1);
    atOnce(u"grant add team p/$i% --role reader --url $url"_s);
    QCOMPARE(m_nodes.asRoot(words("user list")).output.count("reader of p/"), 6);
    atOnce(u"grant remove team p/$i% --url $url"_s);
    QCOMPARE(m_nodes.asRoot(words("user list")).output.count("reader of p/"), 0);

    VERIFY_ENDS(ringctl({u"pki"_s, u"init"_s, m_nodes.file(u"other"_s)}), 0);
    atOnce(u"pki issue other --user u$i"_s);
    atOnce(u"pki revoke other u$i"_s);
    QCOMPARE(revokedKeysInFile(m_nodes.file(u"other/ca.crt"_s))->size(), 6);
}

void RingctlClosedTest::aRestoreOfTheUsersIsAudited()
{
    const QString folder = m_nodes.file(u"users"_s);
    VERIFY_ENDS(m_nodes.asRoot({u"backup"_s, folder}), 0);
    VERIFY_ENDS(m_nodes.asRoot(words("user add late --role admin --no-password")), 0);
    VERIFY_ENDS(m_nodes.asRoot(words("restore --users --yes") << folder), 0, "as in the backup");
    const QString search = u"cd '%1'; grep -h users-restored n?-data/audit.log"_s.arg(m_nodes.file(u"."_s));
    QTRY_VERIFY_WITH_TIMEOUT(
        ringctlInShell(search, {}).output.contains(R"("outcome":"written","user":"root")"), patienceMs);
}

void RingctlClosedTest::aNodeWithoutTlsIsToldWhatItLacks()
{
    RingnodeProcess plain(RingnodeProcess::alone(u"plain"_s, m_nodes.file(u"plain"_s))
                          << u"--join"_s << m_nodes.node(1).listening(u"peer"_s));
    QVERIFY2(plain.waitForLog(u"If its cluster uses TLS"_s), qPrintable(plain.log()));
}

void RingctlClosedTest::aSurveyAsksNewMembersOverTls()
{
    keyring::setDefault(*Credentials::load({m_nodes.authority(), m_nodes.file(u"root.crt"_s), {}}));
    MemberSnapshot first;
    first.name = u"n1"_s;
    first.httpAddress = QUrl(m_nodes.url(1)).authority();
    first.usesTls = true;
    Surveyor surveyor({first});
    bool isDone = false;
    surveyor.survey([&](const ClusterSurvey&) { isDone = true; });
    QTRY_VERIFY_WITH_TIMEOUT(isDone, patienceMs);
    QCOMPARE(surveyor.clientOf(u"n2"_s).nodes(), QList<QUrl>{QUrl(m_nodes.url(2))});
}

void RingctlClosedTest::aPasswordIsTypedWithoutEcho()
{
    const QString whoami = u"'%1' whoami --user ada --url %2 --ca '%3'"_s.arg(
        programPath("ringctl"), m_nodes.url(), m_nodes.authority());
    QProcess terminal;
    terminal.start(u"script"_s, {u"-qec"_s, whoami + u" && stty -a"_s, u"/dev/null"_s});
    QByteArray screen;
    QTRY_VERIFY_WITH_TIMEOUT((screen += terminal.readAll()).contains("Password of ada: "), patienceMs);
    terminal.write("correct horse\n");
    QVERIFY(terminal.waitForFinished(patienceMs));
    screen += terminal.readAll();
    QVERIFY2(screen.contains("ada: reader") && !screen.contains("horse"), screen.constData());
    QVERIFY2(screen.contains(" echo "), screen.constData()); // the echo is on again
    VERIFY_ENDS(ringctlInShell(u"setsid -w "_s + whoami, {}), 2, "RINGCTL_PASSWORD");
}

void RingctlClosedTest::eachMistakeHasItsMessageAndExitCode()
{
    const QStringList put = words("put greeting bye");
    const QString address = QUrl(m_nodes.url()).authority();
    VERIFY_ENDS(m_nodes.asStranger(put), 7, "--user NAME");
    VERIFY_ENDS(m_nodes.asRoot(words("token create")), 1, "Name the user");
    qputenv("RINGCTL_TOKEN", "");
    VERIFY_ENDS(m_nodes.asStranger(put), 2, "RINGCTL_TOKEN is set, but empty");
    qunsetenv("RINGCTL_TOKEN");
    qputenv("RINGCTL_PASSWORD", "wrong horse");
    VERIFY_ENDS(m_nodes.asStranger(put + words("--user ada")), 7);
    qputenv("RINGCTL_PASSWORD", "correct horse");
    VERIFY_ENDS(m_nodes.asStranger(put + words("--user ada --url") << address), 8, "writer");
    for (const char* command :
         {"repair", "scrub", "check", "staleness", "bench", "backup DIR", "restore DIR",
          "cluster restart --rolling --yes", "cluster finalize", "fault show", "fault clear"}) {
        const QStringList arguments = words(command).replaceInStrings(u"DIR"_s, m_nodes.file(u"refused"_s));
        VERIFY_ENDS(m_nodes.asStranger(arguments + words("--user ada")), 8, "needs the role");
    }
    VERIFY_ENDS(m_nodes.asStranger(words("import - --format csv --user ada"), "a,1\nb,2\n"), 8);
    VERIFY_ENDS(ringctl(put, {}, m_nodes.url()), 9, "unknown authority");
    VERIFY_ENDS(ringctl(put + words("--json"), {}, m_nodes.url()), 9, "\"tls_failed\"");
    VERIFY_ENDS(ringctl(put, {}, u"http://"_s + address), 9, "begins with https://");
    VERIFY_ENDS(ringctl(put + words("--user ada"), {}, u"http://"_s + address), 2,
                "needs an https:// address");
    VERIFY_ENDS(ringctl(put, {}, u"https://ada:horse@"_s + address), 2, "cannot contain");

    const TestPki other;
    VERIFY_ENDS(m_nodes.asStranger(put + words("--cert") << other.user(u"root"_s).certificate), 9,
                "from another authority");
    VERIFY_ENDS(m_nodes.asStranger(put + words("--cert") << other.user(u"old"_s, -1).certificate), 2,
                "expired on");
    VERIFY_ENDS(m_nodes.asRoot(put + words("--key") << other.user(u"root"_s).key), 2,
                "belongs to another certificate");
    VERIFY_ENDS(m_nodes.asStranger(put + words("--cert /nowhere.crt")), 2, "/nowhere.crt");

    RingnodeProcess open(RingnodeProcess::alone(u"open"_s, m_nodes.file(u"open"_s)));
    QVERIFY(open.waitUntilServing());
    VERIFY_ENDS(ringctl(put, {}, u"https://"_s + open.listening(u"http"_s)), 9, "does not use TLS");
    VERIFY_ENDS(ringctl(put, {}, u"http://"_s + open.listening(u"http"_s)), 4, "The ring has only 1 node");
}

void RingctlClosedTest::aTokenReachesOnlyAVerifiedNode()
{
    qputenv("RINGCTL_TOKEN", "canary");
    const TestPki pki;
    const QStringList get = words("get greeting --ca") << pki.authorityFile();
    Eavesdropper plain(std::make_unique<QTcpServer>());
    ringctl(words("get greeting"), {}, plain.at(u"http://127.0.0.1"_s));
    QVERIFY(plain.heard.startsWith("GET ") && !plain.heard.contains("canary"));

    Eavesdropper expired(serverWith(pki, pki.node(u"old"_s, {}, -1)));
    VERIFY_ENDS(ringctl(get, {}, expired.at(u"https://127.0.0.1"_s)), 9, "its certificate expired on");
    Eavesdropper user(serverWith(pki, pki.user(u"localhost"_s)));
    VERIFY_ENDS(ringctl(get, {}, user.at(u"https://localhost"_s)), 9, "its certificate is");
    Eavesdropper node(serverWith(pki, pki.node(u"n1"_s)));
    VERIFY_ENDS(ringctl(get, {}, node.at(u"https://127.0.0.9"_s)), 9, "is not for 127.0.0.9");

    keyring::setDefault(*Credentials::load({pki.authorityFile(), {}, {}}, "Bearer canary"));
    EventStream streams[3];
    streams[0].follow(QUrl(plain.at(u"http://127.0.0.1"_s)));
    streams[1].follow(QUrl(expired.at(u"https://127.0.0.1"_s)));
    streams[2].follow(QUrl(node.at(u"https://127.0.0.1"_s)));
    QCOMPARE(node.heard, "");
    QTRY_VERIFY_WITH_TIMEOUT(node.heard.contains("Bearer canary") && plain.heard.contains("/events"),
                             patienceMs);
    QVERIFY(!plain.heard.contains("canary"));
    QCOMPARE(QByteArray(expired.heard + user.heard), "");
}

void RingctlClosedTest::nothingIsSentToARevokedNode()
{
    qputenv("RINGCTL_TOKEN", "canary");
    const TestPki pki;
    const TlsFiles stolen = pki.node(u"n3"_s);
    pki.revoke(stolen);
    std::unique_ptr<QSslServer> server = serverWith(pki, stolen);
    int endedConnections = 0;
    connect(server.get(), &QSslServer::startedEncryptionHandshake, this, [&](QSslSocket* socket) {
        connect(socket, &QSslSocket::disconnected, this, [&] { ++endedConnections; });
    });
    Eavesdropper thief(std::move(server));
    const QString url = thief.at(u"https://127.0.0.1"_s);

    keyring::setDefault(*Credentials::load({pki.authorityFile(), {}, {}}, "Bearer canary"));
    EventStream stream;
    for (int attempt = 1; attempt <= 2; ++attempt) { // each has a new socket
        stream.follow(QUrl(url));
        QTRY_COMPARE_WITH_TIMEOUT(endedConnections, attempt, patienceMs);
        stream.close();
    }
    VERIFY_ENDS(ringctl(words("get greeting --ca") << pki.authorityFile(), {}, url), 9, "its key is revoked");
    QTRY_VERIFY_WITH_TIMEOUT(endedConnections > 2, patienceMs);
    QCOMPARE(thief.heard, "");
}

void RingctlClosedTest::aBackupLeavesOutARevokedMember()
{
    const QString authority = m_nodes.file(u"without-n2.crt"_s);
    TestPki::write(authority, revocationLine(certificatesInFile(m_nodes.file(u"n2.crt"_s))->first()) +
                                  *readPemFile(m_nodes.authority()));
    const RingctlResult result =
        m_nodes.asRoot({u"backup"_s, m_nodes.file(u"backup"_s), u"--ca"_s, authority});
    VERIFY_ENDS(result, 0, "its key is revoked");
    VERIFY_ENDS(ringctl({u"backup"_s, u"list"_s, m_nodes.file(u"backup"_s)}), 0, "made without n2");
}

void RingctlClosedTest::aNodeAsksAMemberToJoinWithItsOwnCertificate()
{
    QVERIFY(m_nodes.start(3, words("--standby"), 100, u" listening "_s));
    QTRY_VERIFY_WITH_TIMEOUT(m_nodes.asRoot(words("status")).output.contains("STANDBY"), patienceMs);
    const auto addNode = [this](const QString& address) {
        return runProgram(u"curl"_s,
                          {u"-sS"_s, u"--cacert"_s, m_nodes.authority(), u"--cert"_s,
                           m_nodes.file(u"root.crt"_s), u"--key"_s, m_nodes.file(u"root.key"_s),
                           m_nodes.url() + u"/add_node/77/"_s + address},
                          {}, {});
    };
    Eavesdropper stranger(std::make_unique<QTcpServer>());
    VERIFY_ENDS(addNode(stranger.at(u"127.0.0.1"_s)), 0, "No member has");
    QCOMPARE(stranger.heard, "");
    VERIFY_ENDS(addNode(QUrl(m_nodes.url(3)).authority()), 0, "OK");
}

void RingctlClosedTest::aMovedNodeIsComparedWithTheMembers()
{
    m_nodes.node(2).signal(SIGTERM);
    QVERIFY(m_nodes.node(2).waitForEnd());
    VERIFY_ENDS(
        ringctlInShell(
            u"cd '%1' && mv n2-data original && cp -r original n2-data"_s.arg(m_nodes.file(u"."_s)), {}),
        0);
    QVERIFY(m_nodes.start(2));
    QVERIFY(m_nodes.node(2).waitForLog(u"has been compared with the other replicas, and is complete"_s));
}

QTEST_GUILESS_MAIN(RingctlClosedTest)
#include "ringctl_closed_test.moc"
