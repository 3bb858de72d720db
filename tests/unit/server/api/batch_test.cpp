// SPDX-License-Identifier: GPL-3.0-or-later
// POST /api/v1/batch: many reads and writes in one request, each with its own outcome.
#include "nodecore/server/api/native/batch_body.h"
#include "nodecore/server/api/native/routes.h"
#include "nodecore/server/http/routing/router.h"
#include "tests/support/answer_fields.h"
#include "tests/support/http_node_fixture.h"
#include "tests/support/http_test_server.h"

#include <deque>
#include <sys/socket.h>

using namespace ringmaster;

namespace {

const QByteArray batch = "/api/v1/batch";
const QByteArray kv = "/api/v1/kv/";

QByteArray bodyOf(const QByteArrayList& entries)
{
    return "{\"entries\": [" + entries.join(", ") + "]}";
}

// Answers when the test says so.
class PatientKeys final : public KeyService {
public:
    explicit PatientKeys(const ClusterSecrets& secrets)
        : m_secrets(secrets)
    {}

    void get(GetRequest, GetCallback) override {}
    void put(PutRequest request, PutCallback done) override
    {
        ++begun;
        waiting.push_back(std::move(done));
        timeouts.push_back(request.options.timeout);
    }
    void placement(const Key&, PlacementCallback) override {}
    void range(RangeRequest, RangeCallback) override {}
    void keys(const ListRequest&, KeysCallback) override {}
    const ClusterSecrets& secrets() const override { return m_secrets; }
    int mostReplicas() const override { return 3; }

    void answerOne()
    {
        const PutCallback done = std::move(waiting.front());
        waiting.pop_front();
        done(PutResponse{});
    }

    void answerAll()
    {
        while (!waiting.empty())
            answerOne();
    }

    int begun = 0;
    std::deque<PutCallback> waiting;
    std::vector<Duration> timeouts;

private:
    const ClusterSecrets& m_secrets;
};

// Serves one batch of writes, which it has received or is about to receive.
struct PatientServer {
    static constexpr int entries = 500;

    explicit PatientServer(Node& node)
        : keys(node.requests().secrets())
    {
        router.add({.routes = batchRoutes(keys, node.tracing(), node.status())});
        QByteArrayList writes;
        for (int i = 0; i < entries; ++i)
            writes.append(R"({"op": "put", "value": "", "key": ")" + QByteArray::number(i) + "\"}");
        const QByteArray body = bodyOf(writes);
        client.send("POST " + batch + " HTTP/1.1\r\nHost: localhost\r\nContent-Length: " +
                    QByteArray::number(body.size()) + "\r\n\r\n" + body);
    }

    PatientKeys keys;
    Router router{1};
    HttpTestServer server{
        {}, [this](HttpRequest& request, const HttpReply& reply) { router.handle(request, reply); }};
    HttpRawClient client{server.port()};
};

} // namespace

class BatchTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { QVERIFY(m_fixture.waitUntilServing()); }
    void eachEntryHasTheOutcomeOfASingleRequest();
    void bytesThatAreNoTextTravelAsBase64();
    void aWriteWithAContextReplacesWhatWasRead();
    void theResultOfAWriteCoversNoSiblingThatItDoesNotShow();
    void aRefusalWithoutRoomForTheSiblingsHasNoContext();
    void oneRefusalHarmsNoOtherEntry();
    void aBadEntryStopsTheWholeBatch_data();
    void aBadEntryStopsTheWholeBatch();
    void moreEntriesThanAllowedAreRefused();
    void anAnswerNamesTheValuesThatItHasNoRoomFor();
    void aLimitedNumberOfEntriesIsUnderWay();
    void nothingMoreBeginsWhenTheClientHasGone();

private:
    QJsonArray ask(const QByteArrayList& entries, const QByteArray& query = {})
    {
        return at(m_client.ask("POST", batch + query, bodyOf(entries)), "results").toArray();
    }

    HttpNodeFixture m_fixture;
    HttpApiClient m_client{m_fixture.port()};
};

void BatchTest::eachEntryHasTheOutcomeOfASingleRequest()
{
    m_client.ask("PUT", kv + "there", "old");
    const QJsonArray results =
        ask({R"({"op": "get", "key": "there"})", R"({"op": "get", "key": "nowhere"})",
             R"({"op": "put", "key": "new", "value": "1"})", R"({"op": "delete", "key": "other"})"},
            "?r=1&w=1&sloppy=false&timeout_ms=1000");
    QCOMPARE(m_client.last.status, 200);
    QCOMPARE(results.size(), 4);
    QCOMPARE(namesOf(results.at(0).toObject()), words("key siblings context shows_content_types status"));
    QCOMPARE(valuesOf(results.at(0).toObject()), words("old"));
    QCOMPARE(namesOf(results.at(1).toObject()), words("error message key context status"));
    QCOMPARE(at(results.at(1).toObject(), "status").toInt(), 404);
    QCOMPARE(namesOf(results.at(2).toObject()), words("key dot sibling_count context status"));
    QCOMPARE(at(results.at(3).toObject(), "status").toInt(), 200);
    QCOMPARE(valuesOf(m_client.get(kv + "new")), words("1"));
}

void BatchTest::bytesThatAreNoTextTravelAsBase64()
{
    const QByteArray name = R"("key_base64": "/wA=")";
    ask({"{\"op\": \"put\", " + name + R"(, "value_base64": "AP8="})"});
    const QJsonObject read = ask({"{\"op\": \"get\", " + name + "}"}).first().toObject();
    QCOMPARE(text(read, "key_base64"), QStringLiteral("/wA="));
    QCOMPARE(text(first(read, "siblings"), "value_base64"), QStringLiteral("AP8="));
    ask({"{\"op\": \"put\", \"key\": \"marked\", \"value\": \"\xef\xbb\xbfx\"}"});
    m_client.get(kv + "marked"); // Qt's reader of JSON would drop the mark
    QVERIFY(m_client.last.body.contains("\"\xef\xbb\xbfx\""));
}

void BatchTest::aWriteWithAContextReplacesWhatWasRead()
{
    m_client.ask("PUT", kv + "cart", "apples");
    const QByteArray seen = contextOf(ask({R"({"op": "get", "key": "cart"})"}).first().toObject());
    m_client.ask("PUT", kv + "cart", "pears");
    const QJsonArray written =
        ask({R"({"op": "put", "key": "cart", "value": "plums", "context": ")" + seen + "\"}"},
            "?return=siblings");
    QCOMPARE(valuesOf(written.first().toObject()), words("pears plums"));
}

void BatchTest::theResultOfAWriteCoversNoSiblingThatItDoesNotShow()
{
    m_client.ask("PUT", kv + "shared", "unseen");
    const QJsonArray results = ask({R"({"op": "put", "key": "shared", "value": "first"})"});
    m_client.ask("PUT", kv + "shared", "second", contextOf(results.first().toObject()));
    QVERIFY(valuesOf(m_client.get(kv + "shared")).contains(QStringLiteral("unseen")));
}

void BatchTest::aRefusalWithoutRoomForTheSiblingsHasNoContext()
{
    QByteArrayList entries;
    for (int i = 0; i < 10; ++i) {
        const QByteArray key = "taken" + QByteArray::number(i);
        m_client.ask("PUT", kv + key, QByteArray(1000 * 1000, 'x'));
        entries.append(R"({"op": "put", "value": "", "if_none_match": "*", "key": ")" + key + "\"}");
    }
    const QJsonArray results = ask(entries);
    QCOMPARE(namesOf(results.first().toObject()),
             words("error message siblings context shows_content_types status"));
    QCOMPARE(namesOf(results.last().toObject()), words("error message status"));
}

void BatchTest::oneRefusalHarmsNoOtherEntry()
{
    m_client.ask("PUT", kv + "taken", "first");
    const QJsonArray results = ask({R"({"op": "put", "key": "taken", "value": "2", "if_none_match": "*"})",
                                    R"({"op": "put", "key": "free", "value": "2", "if_none_match": "*"})"});
    const QJsonObject refused = results.first().toObject();
    QCOMPARE(at(refused, "status").toInt(), 412);
    QCOMPARE(text(refused, "error"), QStringLiteral("precondition_failed"));
    QCOMPARE(valuesOf(refused), words("first"));
    QCOMPARE(at(results.last().toObject(), "status").toInt(), 200);
}

void BatchTest::aBadEntryStopsTheWholeBatch_data()
{
    QTest::addColumn<QByteArray>("entry");
    QTest::addColumn<QByteArray>("why");
    const auto row = [](const char* why, const char* entry) {
        QTest::newRow(entry) << QByteArray(entry) << QByteArray(why);
    };
    row("has to be an object", "7");
    row("\\\"op\\\" has to be", R"({"key": "a"})");
    row("\\\"op\\\" has to be", R"({"op": "post", "key": "a"})");
    row("either \\\"key\\\"", R"({"op": "get"})");
    row("does not take", R"({"op": "get", "key": "a", "key_base64": "YQ=="})");
    row("either \\\"key\\\"", R"({"op": "get", "key_base64": "Y?"})");
    row("empty", R"({"op": "get", "key": ""})");
    row("either \\\"value\\\"", R"({"op": "put", "key": "a"})");
    row("does not take", R"({"op": "get", "key": "a", "context": "x"})");
    row("does not take", R"({"op": "delete", "key": "a", "value": "x"})");
    row("does not take", R"({"op": "put", "key": "a", "value": "x", "ttl": 1})");
    row("has to be a text", R"({"op": "put", "key": "a", "value": "x", "context": 1})");
    row("not one of ours", R"({"op": "put", "key": "a", "value": "x", "context": "forged"})");
    row("If-None-Match has to be", R"({"op": "put", "key": "a", "value": "x", "if_none_match": "y"})");
    row("visible ASCII", R"({"op": "put", "key": "a", "value": "x", "idempotency_key": "a b"})");
    row("same key", R"({"op": "get", "key": "before"})");
}

void BatchTest::aBadEntryStopsTheWholeBatch()
{
    QFETCH(QByteArray, entry);
    QFETCH(QByteArray, why);
    ask({R"({"op": "put", "key": "before", "value": "1"})", entry});
    QCOMPARE(m_client.last.status, 400);
    QVERIFY2(m_client.last.body.contains("Entry 1 "), m_client.last.body.constData());
    QVERIFY2(m_client.last.body.contains(why), m_client.last.body.constData());
    m_client.get(kv + "before");
    QCOMPARE(m_client.last.status, 404);
}

void BatchTest::moreEntriesThanAllowedAreRefused()
{
    QByteArrayList entries;
    for (qsizetype i = 0; i < maxBatchEntries; ++i)
        entries.append(R"({"op": "get", "key": ")" + QByteArray::number(i) + "\"}");
    QCOMPARE(ask(entries).size(), maxBatchEntries);
    entries.append(R"({"op": "get", "key": "more"})");
    ask(entries);
    QCOMPARE(m_client.last.status, 413);
    for (const char* body :
         {"", "[]", "{}", R"({"entries": []})", R"({"entries": [], "w": 1})", "{\"entries\""}) {
        m_client.ask("POST", batch, body);
        QCOMPARE(m_client.last.status, 400);
    }
}

void BatchTest::anAnswerNamesTheValuesThatItHasNoRoomFor()
{
    constexpr int values = 12;
    QByteArrayList entries;
    for (int i = 0; i < values; ++i) {
        const QByteArray key = "large" + QByteArray::number(i);
        m_client.ask("PUT", kv + key, QByteArray(1000 * 1000, 'x'));
        QCOMPARE(m_client.last.status, 200);
        entries.append(R"({"op": "get", "key": ")" + key + "\"}");
    }
    const QJsonArray results = ask(entries);
    QCOMPARE(results.size(), values);
    QCOMPARE(at(results.first().toObject(), "status").toInt(), 200);
    QCOMPARE(at(results.last().toObject(), "status").toInt(), 413);
    QVERIFY(m_client.last.body.size() < 10 * 1000 * 1000);
}

void BatchTest::aLimitedNumberOfEntriesIsUnderWay()
{
    PatientServer server(m_fixture.node());
    QTRY_VERIFY(server.keys.begun > 0);
    const int atOnce = server.keys.begun;
    QVERIFY(atOnce < PatientServer::entries);
    server.keys.answerOne();
    QCOMPARE(server.keys.begun, atOnce + 1);
    QVERIFY(server.keys.timeouts.back() < server.keys.timeouts.front()); // one deadline for all
    server.keys.answerAll();
    QCOMPARE(server.keys.begun, PatientServer::entries);
    QCOMPARE(server.client.next().body.count("\"status\":200"), PatientServer::entries);
}

void BatchTest::nothingMoreBeginsWhenTheClientHasGone()
{
    PatientServer server(m_fixture.node());
    QTRY_VERIFY(server.keys.begun > 0);
    const int begun = server.keys.begun;
    // Without a reset the client might only have finished sending.
    const linger resets{.l_onoff = 1, .l_linger = 0};
    setsockopt(static_cast<int>(server.client.socket().socketDescriptor()), SOL_SOCKET, SO_LINGER, &resets,
               sizeof(resets));
    server.client.socket().abort();
    QTRY_COMPARE(server.server.connectionCount(), 0);
    server.keys.answerAll();
    QCOMPARE(server.keys.begun, begun);
}

QTEST_GUILESS_MAIN(BatchTest)
#include "batch_test.moc"
