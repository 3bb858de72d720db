// SPDX-License-Identifier: GPL-3.0-or-later
// The HTTP API of Bitacora, as its clients use it.
#include "tests/support/answer_fields.h"
#include "tests/support/http_node_fixture.h"
#include "tests/unit/server/api/malformed_forms.h"

#include <QTest>

using namespace ringmaster;

namespace {

// A node that serves the dialect beside its native API.
class BitacoraNode {
public:
    explicit BitacoraNode(int replicas = 1)
        : m_fixture(replicas)
    {
        if (!m_fixture.waitUntilServing())
            qFatal("The node does not serve.");
        client.emplace(m_fixture.port());
    }

    QJsonObject ask(const QByteArray& method, const QByteArray& path) { return client->ask(method, path); }
    QJsonObject sendForm(const QByteArray& method, const QByteArray& path, const QByteArray& form)
    {
        return client->ask(method, path, form, {}, "Content-Type: " + formType + "\r\n");
    }
    int status() const { return client->last.status; }
    quint16 port() const { return m_fixture.port(); }

private:
    HttpNodeFixture m_fixture;

public:
    std::optional<HttpApiClient> client; // after the node that it is connected with
};

} // namespace

class BitacoraTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aValueIsReadWithItsDescription();
    void aUuidNamesOneVersion();
    void fieldsMayComeInAForm();
    void whatIsDeletedIsNotFound();
    void aWriteReplacesAllSiblings();
    void ofSeveralSiblingsTheLatestIsRead();
    void theClusterPathReadsTheOwnCopy();
    void bytesAreNoValue();
    void aMissedQuorumIsAnError();
    void malformedRequestsAreRefusedInItsShape_data();
    void malformedRequestsAreRefusedInItsShape();
};

void BitacoraTest::aValueIsReadWithItsDescription()
{
    BitacoraNode node;
    const qint64 before = SystemClock().wallNow().msSinceEpoch;
    node.ask("POST", "/rpc?key=one&value=abc");
    QCOMPARE(node.status(), 200);
    const QJsonObject entry = node.ask("GET", "/rpc?key=one");
    QCOMPARE(node.status(), 200);
    QCOMPARE(namesOf(entry), words("key value timestamp source ttl uuid"));
    QCOMPARE(text(entry, "key"), QStringLiteral("one"));
    QCOMPARE(text(entry, "value"), QStringLiteral("abc"));
    QCOMPARE(at(entry, "source").toInt(), 1);
    QCOMPARE(at(entry, "ttl").toInt(-1), 0);
    QCOMPARE(text(entry, "uuid").size(), 36);
    QVERIFY(at(entry, "timestamp").toInteger() >= before);
    QVERIFY(at(entry, "timestamp").toInteger() <= SystemClock().wallNow().msSinceEpoch);
    QCOMPARE(valuesOf(node.ask("GET", "/api/v1/kv/one")), words("abc"));
}

void BitacoraTest::aUuidNamesOneVersion()
{
    BitacoraNode node;
    node.ask("POST", "/rpc?key=one&value=abc");
    node.ask("POST", "/rpc?key=two&value=abc");
    const QString first = text(node.ask("GET", "/rpc?key=one"), "uuid");
    QCOMPARE(text(node.ask("GET", "/rpc?key=one"), "uuid"), first);
    QVERIFY(text(node.ask("GET", "/rpc?key=two"), "uuid") != first);
    node.ask("POST", "/rpc?key=one&value=abc");
    QVERIFY(text(node.ask("GET", "/rpc?key=one"), "uuid") != first);
}

void BitacoraTest::fieldsMayComeInAForm()
{
    BitacoraNode node;
    node.sendForm("POST", "/rpc", "key=a+key&value=1%2B1+%C3%BC");
    QCOMPARE(node.status(), 200);
    QCOMPARE(text(node.ask("GET", "/rpc?key=a%20key"), "value"), QString::fromUtf8("1+1 ü"));
    node.sendForm("POST", "/rpc?key=a+key", "value=");
    QCOMPARE(node.status(), 200);
    QCOMPARE(text(node.ask("GET", "/rpc?key=a+key"), "value"), QString());
    QCOMPARE(node.status(), 200);
}

void BitacoraTest::whatIsDeletedIsNotFound()
{
    BitacoraNode node;
    node.ask("POST", "/rpc?key=one&value=abc");
    node.ask("DELETE", "/rpc?key=one");
    QCOMPARE(node.status(), 200);
    QCOMPARE(text(node.ask("GET", "/rpc?key=one"), "message"), QStringLiteral("Key one not found"));
    QCOMPARE(node.status(), 404);
    node.ask("DELETE", "/rpc?key=never");
    QCOMPARE(node.status(), 200);
}

void BitacoraTest::aWriteReplacesAllSiblings()
{
    BitacoraNode node;
    node.client->ask("PUT", "/api/v1/kv/one", "a");
    node.client->ask("PUT", "/api/v1/kv/one", "b");
    QCOMPARE(valuesOf(node.ask("GET", "/api/v1/kv/one")), words("a b"));
    node.ask("POST", "/rpc?key=one&value=c");
    QCOMPARE(valuesOf(node.ask("GET", "/api/v1/kv/one")), words("c"));
}

void BitacoraTest::ofSeveralSiblingsTheLatestIsRead()
{
    BitacoraNode node;
    node.client->ask("PUT", "/api/v1/kv/one", "earlier");
    node.client->ask("PUT", "/api/v1/kv/one", "later");
    QCOMPARE(text(node.ask("GET", "/rpc?key=one"), "value"), QStringLiteral("later"));
}

void BitacoraTest::theClusterPathReadsTheOwnCopy()
{
    BitacoraNode node;
    node.ask("POST", "/rpc?key=one&value=abc");
    const QJsonObject entry = node.ask("GET", "/rpc/cluster?key=one");
    QCOMPARE(node.status(), 200);
    QCOMPARE(entry, node.ask("GET", "/rpc?key=one"));
    node.ask("GET", "/rpc/cluster?key=two");
    QCOMPARE(node.status(), 404);
    HttpRawClient raw(node.port());
    raw.send("HEAD /rpc/cluster?key=one HTTP/1.1\r\nHost: localhost\r\n\r\n");
    QCOMPARE(raw.next(true).status, 200);
    raw.send("HEAD /rpc/cluster?key=two HTTP/1.1\r\nHost: localhost\r\n\r\n");
    QCOMPARE(raw.next(true).status, 404);
}

void BitacoraTest::bytesAreNoValue()
{
    BitacoraNode node;
    node.client->ask("PUT", "/api/v1/kv/one", "\xff\xfe");
    QVERIFY(text(node.ask("GET", "/rpc?key=one"), "message").contains(QLatin1String("is not text")));
    QCOMPARE(node.status(), 409);
}

void BitacoraTest::aMissedQuorumIsAnError()
{
    BitacoraNode node(3);
    for (const char* method : {"GET", "DELETE"}) {
        QCOMPARE(namesOf(node.ask(method, "/rpc?key=one")), words("message"));
        QCOMPARE(node.status(), 503);
    }
}

void BitacoraTest::malformedRequestsAreRefusedInItsShape_data()
{
    addRequestColumns();
    addMalformedForms("/rpc", "value");
    addRequest("read of the own copy without a key", "GET", "/rpc/cluster", 400);
    addRequest("delete without a key", "DELETE", "/rpc", 400);
    addRequest("write to the own copy", "POST", "/rpc/cluster?key=a&value=b", 405);
}

void BitacoraTest::malformedRequestsAreRefusedInItsShape()
{
    QFETCH(const QByteArray, method);
    QFETCH(const QByteArray, path);
    QFETCH(const QByteArray, type);
    QFETCH(const QByteArray, body);
    BitacoraNode node;
    const QByteArray fields = type.isEmpty() ? QByteArray() : "Content-Type: " + type + "\r\n";
    HttpApiClient client(node.port()); // the node may close the connection
    const QJsonObject answer = client.ask(method, path, body, {}, fields);
    QTEST(client.last.status, "status");
    QCOMPARE(namesOf(answer), words("message"));
    QVERIFY(!text(answer, "message").isEmpty());
    node.ask("GET", "/api/v1/kv/a");
    QCOMPARE(node.status(), 404);
}

QTEST_GUILESS_MAIN(BitacoraTest)
#include "bitacora_test.moc"
