// SPDX-License-Identifier: GPL-3.0-or-later
// GET /api/v1/log, asked of one real node.
#include "nodecore/server/api/recent_log.h"
#include "tests/support/answer_fields.h"
#include "tests/support/http_node_fixture.h"

#include <QJsonArray>
#include <QTest>

using namespace ringmaster;

namespace {

struct LoggingNode {
    explicit LoggingNode(quint64 run = 7)
        : log(run)
        , fixture(1, optionsWith(log))
        , client(fixture.port())
    {}

    static HttpServerOptions optionsWith(const RecentLog& log)
    {
        HttpServerOptions options;
        options.log = &log;
        return options;
    }
    void write(const QString& message) { log.append({1000, Severity::Warning, message}); }
    QJsonObject after(const QJsonObject& earlier)
    {
        return client.get("/api/v1/log?cursor=" + text(earlier, "next_cursor").toLatin1());
    }

    RecentLog log;
    HttpNodeFixture fixture;
    HttpApiClient client;
};

QStringList messagesOf(const QJsonObject& page)
{
    QStringList messages;
    for (const QJsonValue& entry : at(page, "entries").toArray())
        messages.append(text(entry.toObject(), "message"));
    return messages;
}

} // namespace

class ApiLogTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aLineHasTimeLevelAndMessage();
    void eachLineComesOnce();
    void aCursorFromBeforeARestartMissesNothing();
    void aSlowReaderLearnsHowManyLinesItMissed();
    void aLongLineIsCut();
    void aMalformedCursorIsRefused();
    void aServerWithoutALogSaysSo();
};

void ApiLogTest::aLineHasTimeLevelAndMessage()
{
    LoggingNode node;
    node.write(QStringLiteral("slow"));
    const QJsonObject page = node.client.get("/api/v1/log");
    QCOMPARE(namesOf(page), words("node entries dropped next_cursor"));
    QCOMPARE(QJsonDocument(at(page, "entries").toArray()).toJson(QJsonDocument::Compact),
             QByteArray(R"([{"at_ms":1000,"level":"warning","message":"slow"}])"));
}

void ApiLogTest::eachLineComesOnce()
{
    LoggingNode node;
    node.write(QStringLiteral("one"));
    const QJsonObject first = node.after({});
    QCOMPARE(messagesOf(node.after(first)), QStringList());
    node.write(QStringLiteral("two"));
    node.write(QStringLiteral("three"));
    QCOMPARE(messagesOf(node.after(first)), QStringList({QStringLiteral("two"), QStringLiteral("three")}));
}

void ApiLogTest::aCursorFromBeforeARestartMissesNothing()
{
    LoggingNode before(1);
    before.write(QStringLiteral("old"));
    LoggingNode restarted(2);
    restarted.write(QStringLiteral("new"));
    QCOMPARE(messagesOf(restarted.after(before.after({}))), QStringList{QStringLiteral("new")});
}

void ApiLogTest::aSlowReaderLearnsHowManyLinesItMissed()
{
    LoggingNode node;
    node.write(QStringLiteral("read"));
    const QJsonObject first = node.after({});
    for (size_t line = 0; line < RecentLog::maxLines + 3; ++line)
        node.write(QString::number(line));
    const QJsonObject page = node.after(first);
    QCOMPARE(at(page, "dropped").toInt(), 3);
    QCOMPARE(messagesOf(page).size(), qsizetype(RecentLog::maxLines));
    QCOMPARE(messagesOf(page).first(), QStringLiteral("3"));
}

void ApiLogTest::aLongLineIsCut()
{
    LoggingNode node;
    node.write(QString(100'000, u'x'));
    QCOMPARE(messagesOf(node.after({})).value(0).size(), RecentLog::maxLineLength);
}

void ApiLogTest::aMalformedCursorIsRefused()
{
    LoggingNode node;
    for (const char* cursor : {"7", "7:", "x:1", "7:-1", "7:1:1"}) {
        node.client.get(QByteArray("/api/v1/log?cursor=") + cursor);
        QVERIFY2(node.client.last.status == 400, cursor);
    }
}

void ApiLogTest::aServerWithoutALogSaysSo()
{
    const HttpNodeFixture fixture;
    HttpApiClient client(fixture.port());
    QCOMPARE(text(client.get("/api/v1/log"), "error"), QStringLiteral("absent"));
}

QTEST_GUILESS_MAIN(ApiLogTest)
#include "log_test.moc"
