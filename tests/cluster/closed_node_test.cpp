// SPDX-License-Identifier: GPL-3.0-or-later
// A real ringnode with TLS and users: its web page in a browser, its audit log, and what no log may contain.
#include "tests/cluster/browser.h"
#include "tests/cluster/ringnode_process.h"
#include "tests/support/patience.h"
#include "tests/unit/server/access/door_requests.h"

using namespace ringmaster;
using namespace Qt::StringLiterals;

class ClosedNodeTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void theWebPageAsksToSignIn();
    void theLogsSayWhoDidWhatButNoSecret();

private:
    TlsCaller caller(const QByteArray& fields = {}, const TlsFiles& own = {})
    {
        return {m_node->listening(u"http"_s), m_pki.clientConfiguration(own), fields};
    }
    QString auditedAs(const QString& event, const QString& field) const;
    void leaveCanaries();

    TestPki m_pki;
    TlsFiles m_root = m_pki.user(u"root"_s);
    QTemporaryDir m_folder;
    std::unique_ptr<RingnodeProcess> m_node;
    QByteArray m_token;
    QByteArray m_audit;
};

void ClosedNodeTest::initTestCase()
{
    m_node = std::make_unique<RingnodeProcess>(
        RingnodeProcess::alone(u"n1"_s, m_folder.path()) + TestPki::nodeArguments(m_pki.node(u"n1"_s)) +
        u"--replicas 1 --log-level debug --audit-keys --redis 127.0.0.1:0 --enable-fault-injection "
        "--avro 127.0.0.1:0"_s.split(u' '));
    QVERIFY2(m_node->waitUntilServing(), qPrintable(m_node->log()));
    TlsCaller root = caller("X-Correlation-Id: setup-1\r\n", m_root);
    QCOMPARE(root.call("PUT /api/v1/users/ann", R"({"role":"writer","password":"CANARY password"})").status,
             200);
    m_token = textIn(root.call("POST /api/v1/tokens", R"({"user":"ann","ttl_s":3600})"), "token");
}

void ClosedNodeTest::theWebPageAsksToSignIn()
{
    Browser browser;
    QVERIFY(
        browser.open(u"https://%1/"_s.arg(m_node->listening(u"http"_s)), {u"--ignore-certificate-errors"_s}));
    const auto shows = [&browser](const QString& words) {
        const auto isShown = [&] {
            return browser.evaluate(u"document.body.innerText"_s).toString().contains(words);
        };
        return QTest::qWaitFor(isShown, patienceMs);
    };
    const auto submit = [&browser](const QString& form, const QString& fields) {
        browser.evaluate(
            u"(form => { for (const [name, text] of Object.entries({%2})) form[name].value = text;"
            "form.querySelector('button').click(); })(document.getElementById('%1'))"_s.arg(form, fields));
    };
    // With RINGMASTER_SCREENSHOTS=DIR the test leaves pictures of the page there.
    const auto picture = [&browser](const QString& name) {
        if (const QString folder = qEnvironmentVariable("RINGMASTER_SCREENSHOTS"); !folder.isEmpty())
            TestPki::write(u"%1/%2.png"_s.arg(folder, name), browser.screenshot());
    };
    QVERIFY(shows(u"serves only its users"_s));
    submit(u"sign-in"_s, u"user: 'ann', secret: 'CANARY wrong'"_s);
    QVERIFY(shows(u"credentials are wrong"_s));
    picture(u"signIn"_s);
    submit(u"sign-in"_s, u"user: 'ann', secret: 'CANARY password'"_s);
    QVERIFY(shows(u"READY"_s));
    submit(u"write"_s, u"key: 'page', value: 'CANARY from the page'"_s);
    QVERIFY(shows(u"CANARY from the page"_s));
    QVERIFY(shows(u"W = 1 of N = 1: n1 answered"_s));
    picture(u"signedIn"_s);

    browser.evaluate(u"document.getElementById('sign-out').click()"_s);
    QVERIFY(shows(u"serves only its users"_s));
    submit(u"sign-in"_s, u"user: '', secret: '%1'"_s.arg(QString::fromLatin1(m_token)));
    QVERIFY(shows(u"ann, writer"_s));

    const QByteArray reader = R"({"role":"reader","password":"CANARY password"})";
    QCOMPARE(caller("X-Correlation-Id: setup-2\r\n", m_root).call("PUT /api/v1/users/rea", reader).status,
             200);
    browser.evaluate(u"document.getElementById('sign-out').click()"_s);
    submit(u"sign-in"_s, u"user: 'rea', secret: 'CANARY password'"_s);
    QVERIFY(shows(u"rea may not write this"_s));
    QVERIFY(browser.evaluate(u"write.querySelector('button').disabled"_s).toBool());

    // Another node, so that the audit log of the first does not change.
    const QTemporaryDir folder;
    RingnodeProcess other(RingnodeProcess::alone(u"n2"_s, folder.path()) +
                          TestPki::nodeArguments(m_pki.node(u"n2"_s)) + u"--replicas 1"_s.split(u' '));
    QVERIFY2(other.waitUntilServing(), qPrintable(other.log()));
    TlsCaller root{other.listening(u"http"_s), m_pki.clientConfiguration(m_root), {}};
    QCOMPARE(root.call("PUT /api/v1/users/gus", R"({"password":"CANARY password"})").status, 200);
    QCOMPARE(root.call("PUT /api/v1/users/gus/grants/gus", R"({"role":"writer"})").status, 200);
    browser.call(u"Page.navigate"_s, {{u"url"_s, u"https://%1/"_s.arg(other.listening(u"http"_s))}});
    QVERIFY(shows(u"serves only its users"_s));
    submit(u"sign-in"_s, u"user: 'gus', secret: 'CANARY password'"_s);
    QVERIFY(shows(u"You may use the keys of your grants"_s));
    submit(u"write"_s, u"key: 'gus/1', value: 'CANARY of a grant'"_s);
    QVERIFY(shows(u"CANARY of a grant"_s));
}

void ClosedNodeTest::leaveCanaries()
{
    TlsCaller ann = caller(bearer(m_token));
    QCOMPARE(ann.call("PUT /api/v1/kv/cart", "CANARY value").status, 200);
    QCOMPARE(ann.call("POST /rpc?key=other&value=CANARY").status, 200);
    QCOMPARE(
        ann.call("POST /api/v1/batch", R"({"entries":[{"op":"put","key":"b","value":"CANARY"}]})").status,
        200);
    QVERIFY(ann.call("GET /fetch_keys").body.contains("CANARY"));
    QCOMPARE(ann.call("POST /api/v1/scrub?password=CANARY").status, 403);
    QCOMPARE(caller(basic("CANARY", "CANARY")).call("GET /api/v1/ring").status, 401);
    QCOMPARE(caller(bearer("CANARY")).call("GET /api/v1/ring").status, 401);
    QCOMPARE(caller().call("GET /api/v1/ring?token=" + m_token).status, 401);

    const auto redis = dialTls(m_node->listening(u"redis"_s), m_pki.clientConfiguration());
    redis->write("AUTH CANARY\r\nAUTH ann \"CANARY password\"\r\nSET viaRedis CANARY\r\n");
    redis->write("AUTH " + m_token + "\r\nQUIT\r\n");
    QTRY_COMPARE(redis->state(), QAbstractSocket::UnconnectedState);

    TlsCaller root = caller({}, m_root);
    QCOMPARE(root.call("PUT /api/v1/users/ann", R"({"password":"CANARY broken)").status, 400);
    QCOMPARE(root.call("POST /api/v1/scrub?password=CANARY").status, 400);
    QCOMPARE(root.call("POST /api/v1/faults", R"({"clear":true})").status, 200);
    QCOMPARE(root.call("DELETE /api/v1/users/ann").status, 200);
}

// Returns the field of all lines with this event, separated by spaces.
QString ClosedNodeTest::auditedAs(const QString& event, const QString& field) const
{
    QStringList values;
    for (const QByteArray& line : m_audit.split('\n')) {
        const QJsonObject object = QJsonDocument::fromJson(line).object();
        if (object.value("event"_L1) == event && object.contains(field))
            values += object.value(field).toVariant().toString();
    }
    return values.join(u' ');
}

void ClosedNodeTest::theLogsSayWhoDidWhatButNoSecret()
{
    leaveCanaries();
    m_node->signal(SIGTERM);
    QVERIFY(m_node->waitForEnd());
    QFile file(m_folder.filePath(u"audit.log"_s));
    QVERIFY(file.open(QIODevice::ReadOnly));
    m_audit = file.readAll();

    QCOMPARE(auditedAs(u"user-set"_s, u"user"_s), u"root root"_s);
    QCOMPARE(auditedAs(u"user-set"_s, u"correlation"_s), u"setup-1 setup-2"_s);
    QCOMPARE(auditedAs(u"user-set"_s, u"from"_s), u"127.0.0.1 127.0.0.1"_s);
    QCOMPARE(auditedAs(u"token-created"_s, u"name"_s), u"ann"_s);
    QCOMPARE(auditedAs(u"user-deleted"_s, u"name"_s), u"ann"_s);
    QCOMPARE(auditedAs(u"request"_s, u"body"_s), uR"({"clear":true})"_s);
    QCOMPARE(auditedAs(u"answer"_s, u"status"_s), u"200 200 200 400 200 200"_s);
    QCOMPARE(auditedAs(u"refused"_s, u"path"_s), u"/api/v1/scrub"_s);
    QVERIFY(auditedAs(u"request"_s, u"path"_s).contains(u"/fetch_keys"_s));
    QVERIFY(auditedAs(u"login-failed"_s, u"door"_s).endsWith(u"http http redis"_s));
    QVERIFY(auditedAs(u"key"_s, u"key"_s).endsWith(u"cart other other b viaRedis"_s));

    const QByteArray log = m_node->log().toUtf8();
    QVERIFY(log.contains("debug"));
    for (const QByteArray& canary : {"CANARY"_ba, "CANARY"_ba.toBase64(), m_token.right(64), "argon2"_ba}) {
        QVERIFY2(!m_audit.contains(canary), m_audit);
        QVERIFY2(!log.contains(canary), log);
    }
}

QTEST_GUILESS_MAIN(ClosedNodeTest)
#include "closed_node_test.moc"
