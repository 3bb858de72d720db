// SPDX-License-Identifier: GPL-3.0-or-later
// If-Match and If-None-Match, as a client of the native API uses them.
#include "tests/support/http_node_fixture.h"

using namespace ringmaster;

class ConditionalWritesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { QVERIFY(m_fixture.waitUntilServing()); }
    void aKeyIsCreatedOnce();
    void aWriteReplacesWhatWasReadOrNothing();
    void badConditionsWriteNothing_data();
    void badConditionsWriteNothing();

private:
    QJsonObject put(const char* key, const QByteArray& value, const QByteArray& headers)
    {
        return m_client.ask("PUT", QByteArray("/api/v1/kv/") + key, value, {}, headers);
    }
    QByteArray contextOf(const char* key)
    {
        return m_client.ask("GET", QByteArray("/api/v1/kv/") + key)[QStringLiteral("context")]
            .toString()
            .toLatin1();
    }

    HttpNodeFixture m_fixture;
    HttpApiClient m_client{m_fixture.port()};
};

void ConditionalWritesTest::aKeyIsCreatedOnce()
{
    put("once", "first", "If-None-Match: *\r\n");
    QCOMPARE(m_client.last.status, 200);
    const QJsonObject refused = put("once", "second", "If-None-Match: *\r\n");
    QCOMPARE(m_client.last.status, 412);
    QCOMPARE(refused[QStringLiteral("error")].toString(), QStringLiteral("precondition_failed"));
    QCOMPARE(refused[QStringLiteral("siblings")][0][QStringLiteral("value")].toString(),
             QStringLiteral("first"));
    QVERIFY(!refused[QStringLiteral("context")].toString().isEmpty());
}

void ConditionalWritesTest::aWriteReplacesWhatWasReadOrNothing()
{
    put("edited", "one", "If-Match: *\r\n");
    QCOMPARE(m_client.last.status, 412);
    put("edited", "one", {});
    put("edited", "replaced", "If-Match: *\r\n");
    QCOMPARE(m_client.last.status, 200);
    const QByteArray read = contextOf("edited");
    put("edited", "two", "If-Match: \"" + read + "\"\r\n");
    QCOMPARE(m_client.last.status, 200);
    put("edited", "three", "If-Match: " + read + "\r\n");
    QCOMPARE(m_client.last.status, 412);
    const QJsonObject now = m_client.ask("GET", "/api/v1/kv/edited");
    QCOMPARE(now[QStringLiteral("siblings")].toArray().size(), 1);
    QCOMPARE(now[QStringLiteral("siblings")][0][QStringLiteral("value")].toString(), QStringLiteral("two"));
}

void ConditionalWritesTest::badConditionsWriteNothing_data()
{
    QTest::addColumn<QByteArray>("headers");
    QTest::newRow("an entity tag that none has") << QByteArray("If-None-Match: \"abc\"\r\n");
    QTest::newRow("both") << QByteArray("If-None-Match: *\r\nIf-Match: *\r\n");
    QTest::newRow("no context") << QByteArray("If-Match: abc\r\n");
    QTest::newRow("two contexts") << QByteArray("If-Match: abc\r\nX-Ring-Context: abd\r\n");
    QTest::newRow("twice") << QByteArray("If-None-Match: *\r\nIf-None-Match: *\r\n");
}

void ConditionalWritesTest::badConditionsWriteNothing()
{
    QFETCH(QByteArray, headers);
    put("bad", "x", headers);
    QCOMPARE(m_client.last.status, 400);
    m_client.ask("GET", "/api/v1/kv/bad");
    QCOMPARE(m_client.last.status, 404);
}

QTEST_GUILESS_MAIN(ConditionalWritesTest)
#include "conditional_writes_test.moc"
