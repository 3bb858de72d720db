// SPDX-License-Identifier: GPL-3.0-or-later
// Imports into a real node, through a proxy that loses the answer to one write. The proxy also drops
// idempotency ids, like a coordinator that has forgotten them.
#include "nodecore/admin/bulk/importer.h"
#include "tests/support/answer_fields.h"
#include "tests/support/http_node_fixture.h"
#include "tests/support/patience.h"
#include "tests/unit/client/fake_node.h"

#include <QTest>

using namespace ringmaster;

namespace {

const QByteArray path = "/api/v1/kv/k";

struct LostAnswer {
    int ofWrite = 0;                      // counted from 0
    bool arrives = true;                  // the node stores the write
    std::function<void()> meanwhile = {}; // runs before the importer notices
};

} // namespace

class ImporterTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        m_fixture = std::make_unique<HttpNodeFixture>();
        QVERIFY(m_fixture->waitUntilServing());
        m_client = std::make_unique<HttpApiClient>(m_fixture->port());
    }
    void cleanup()
    {
        m_client.reset();
        m_fixture.reset();
    }

    void aValueWithoutAnAnswerIsStoredOnce_data()
    {
        QTest::addColumn<int>("lostWrite");
        QTest::addColumn<bool>("arrives");
        QTest::newRow("the first value, stored") << 0 << true;
        QTest::newRow("the first value, not stored") << 0 << false;
        QTest::newRow("the second value, stored") << 1 << true;
        QTest::newRow("the second value, not stored") << 1 << false;
    }
    void aValueWithoutAnAnswerIsStoredOnce()
    {
        QFETCH(const int, lostWrite);
        QFETCH(const bool, arrives);
        m_client->ask("PUT", path, "old");
        QCOMPARE(importRecord({"a", "b"}, {lostWrite, arrives}), 1);
        const QJsonObject read = m_client->get(path);
        QCOMPARE(valuesOf(read), words("a b"));
        QCOMPARE(at(read, "siblings").toArray().size(), 2);
    }

    void aRetryBringsNoDeletedValueBack_data()
    {
        QTest::addColumn<bool>("isNewKey");
        QTest::addColumn<int>("lostWrite");
        QTest::newRow("a new key") << true << 0;
        QTest::newRow("a key with a value") << false << 0;
        QTest::newRow("the second value") << true << 1;
    }
    void aRetryBringsNoDeletedValueBack()
    {
        QFETCH(const bool, isNewKey);
        QFETCH(const int, lostWrite);
        if (!isNewKey)
            m_client->ask("PUT", path, "old");
        const auto deleteKey = [this] { m_client->ask("DELETE", path, {}, contextOf(m_client->get(path))); };
        QCOMPARE(importRecord({"a", "b"}, {lostWrite, true, deleteKey}), 0);
        m_client->get(path);
        QCOMPARE(m_client->last.status, 404);
    }

    void aBulkWriteWithoutAnAnswerIsStoredOnceAndErasesNoLaterWrite_data()
    {
        QTest::addColumn<bool>("arrives");
        QTest::addColumn<QByteArray>("meanwhile");
        QTest::addColumn<QByteArray>("left");
        QTest::newRow("stored") << true << QByteArray("GET") << QByteArray("a");
        QTest::newRow("not stored") << false << QByteArray("GET") << QByteArray("a");
        QTest::newRow("replaced") << true << QByteArray("PUT") << QByteArray("later");
        QTest::newRow("deleted") << true << QByteArray("DELETE") << QByteArray();
    }
    void aBulkWriteWithoutAnAnswerIsStoredOnceAndErasesNoLaterWrite()
    {
        QFETCH(const bool, arrives);
        QFETCH(const QByteArray, meanwhile);
        QFETCH(const QByteArray, left);
        m_client->ask("PUT", path, "old");
        const auto other = [&] {
            m_client->ask(meanwhile, path, meanwhile == "PUT" ? left : QByteArray(),
                          contextOf(m_client->get(path)));
        };
        QCOMPARE(importRecord({"a"}, {0, arrives, other}), left == "a" ? 1 : 0);
        QCOMPARE(valuesOf(m_client->get(path)), left.isEmpty() ? std::set<QString>() : words(left));
    }

    void bulkWritesFollowTheRuleForConflicts_data()
    {
        QTest::addColumn<int>("rule");
        QTest::addColumn<bool>("knowsBulk");
        QTest::addColumn<QByteArray>("left");
        QTest::newRow("replace") << int(OnConflict::Replace) << true << QByteArray("b");
        QTest::newRow("sibling") << int(OnConflict::Sibling) << true << QByteArray("a b old");
        QTest::newRow("skip") << int(OnConflict::Skip) << true << QByteArray("old");
        QTest::newRow("bulk is refused") << int(OnConflict::Sibling) << false << QByteArray("a b old");
    }
    void bulkWritesFollowTheRuleForConflicts()
    {
        QFETCH(const int, rule);
        QFETCH(const bool, knowsBulk);
        QFETCH(const QByteArray, left);
        m_client->ask("PUT", path, "old");
        int bulkRequests = 0; // the second record of a key goes singly
        FakeNode proxy([&](const FakeRequest& request) {
            bulkRequests += request.path.contains("/bulk/") ? 1 : 0;
            return request.path.contains("/bulk/") == knowsBulk ||
                           (bulkRequests > 0 && (request.path == path || rule == int(OnConflict::Skip)))
                       ? forward(request)
                       : FakeAnswer{FakeAnswer::Kind::Answer, 404, "{}"};
        });
        Retries retries;
        Importer importer({proxy.url()}, {.onConflict = OnConflict(rule), .bulkAfter = 0}, retries);
        connect(&importer, &Importer::recordFailed, this,
                [](const Record&, const ClientError& error) { QFAIL(qPrintable(error.message)); });
        importer.add({"k", {"a"}, 0});
        importer.add({"k", {"b"}, 0});
        QTRY_VERIFY(importer.isIdle()); // the proxy forwards one request at a time
        importer.add({"brief", {"v"}, 0, {std::chrono::hours(1)}});
        QTRY_VERIFY(importer.isIdle());
        QCOMPARE(importer.written() + importer.skipped(), 3);
        QCOMPARE(valuesOf(m_client->get(path)), words(left));
        m_client->get("/api/v1/kv/brief");
        QVERIFY(m_client->last.body.contains("ttl_s"));
    }

    void aRepeatedKeyWaitsUntilReadsShowItsEarlierRecord()
    {
        std::optional<FakeAnswer> stale;
        int reads = 0;
        FakeNode proxy([&](const FakeRequest& request) {
            if (request.method != "GET" || ++reads > 3)
                return forward(request);
            return stale ? *stale : stale.emplace(forward(request));
        });
        Retries retries;
        Importer importer({proxy.url()}, {}, retries);
        importer.add({"k", {"a"}, 0});
        importer.add({"k", {"b"}, 0});
        QTRY_VERIFY(importer.isIdle());
        QCOMPARE(reads, 4);
        QCOMPARE(valuesOf(m_client->get(path)), words("b"));
    }

    void aBulkRequestThatIsCutShortOrTooLongWritesNothing()
    {
        const BulkEntry entry{*Key::fromBytes("k"), "v"};
        const QByteArray body = encodeBulkRequest({{entry, entry}});
        for (qsizetype length = 0; length < body.size(); ++length) {
            m_client->ask("POST", "/api/v1/bulk/values", body.first(length));
            QCOMPARE(m_client->last.status, 400);
        }
        m_client->ask("POST", "/api/v1/bulk/values",
                      encodeBulkRequest({std::vector(maxBulkEntries + 1, entry)}));
        QCOMPARE(m_client->last.status, 413);
        m_client->get(path);
        QCOMPARE(m_client->last.status, 404);
    }

    void aBulkWriteThatArrivesAfterItsTimeWritesNothing()
    {
        BulkRequest request{{{*Key::fromBytes("k"), "v"}}};
        m_client->ask("POST", "/api/v1/bulk/contexts", encodeBulkRequest(request));
        request.stamp = decodeBulkAnswer(m_client->last.body).value().stamp;
        const QDeadlineTimer timeout(20, Qt::PreciseTimer);
        QTRY_VERIFY(timeout.hasExpired());
        m_client->ask("POST", "/api/v1/bulk/values?timeout_ms=20", encodeBulkRequest(request));
        QVERIFY(decodeBulkAnswer(m_client->last.body).value().results.at(0).outcome ==
                BulkResult::Outcome::Failed);
        m_client->get(path);
        QCOMPARE(m_client->last.status, 404);
    }

    // The read after the lost answer shows the value, but no later write is acknowledged.
    void aBulkWriteCountsOnlyOnceAWriteIsAcknowledged()
    {
        FakeNode proxy([&](const FakeRequest& request) {
            const FakeAnswer answer = forward(request);
            if (request.method == "PUT" && answer.status == 200)
                return FakeAnswer{FakeAnswer::Kind::Answer, 507,
                                  R"({"error":"read_only","message":"Full."})"};
            return request.path.endsWith("/values") ? FakeAnswer::hangUp() : answer;
        });
        Retries retries;
        Importer importer({proxy.url()}, {.bulkAfter = 0}, retries);
        importer.add({"k", {"v"}, 0});
        QTRY_VERIFY(importer.isIdle());
        QCOMPARE(importer.failed(), 1);
    }

    void aClusterThatIsTooOldGetsNoRecordWithAContentType()
    {
        FakeNode proxy([&](const FakeRequest& request) {
            return request.path.endsWith("/versions")
                       ? FakeAnswer{FakeAnswer::Kind::Answer, 200, R"({"protocol_in_use":9})"}
                       : forward(request);
        });
        Retries retries;
        Importer importer({proxy.url()}, {}, retries);
        Record typed{"typed", {"v"}, 0};
        typed.contentTypes = {"text/plain"};
        importer.add(typed);
        importer.add({"plain", {"v"}, 0});
        QTRY_VERIFY(importer.isIdle());
        QCOMPARE(std::pair(importer.failed(), importer.written()), std::pair(qint64{1}, qint64{1}));
    }

    void aFailedRecordSaysThatAnEarlierAttemptMayBeStored()
    {
        int writes = 0;
        FakeNode proxy([&](const FakeRequest& request) {
            if (request.method != "PUT")
                return forward(request);
            if (writes++ == 0)
                return FakeAnswer::hangUp();
            return FakeAnswer{FakeAnswer::Kind::Answer, 507,
                              R"({"error":"read_only","message":"Nothing was written."})"};
        });
        Retries retries;
        Importer importer({proxy.url()}, {}, retries);
        std::optional<ClientError> told;
        connect(&importer, &Importer::recordFailed, this,
                [&told](const Record&, const ClientError& error) { told = error; });
        importer.add({"k", {"v"}, 0});
        QTRY_VERIFY(told.has_value());
        QVERIFY(told->mayExist);
        QVERIFY2(told->message.contains(QStringLiteral("may be stored")), qPrintable(told->message));
    }

    // The dead coordinator had the first attempt on its disk, and a read of two other replicas misses it.
    void aRetryWaitsForAReadThatShowsWhatItsConditionMet()
    {
        m_client->get(path);
        const QByteArray absent = m_client->last.body;
        int writes = 0;
        int staleReads = 3;
        FakeNode proxy([&](const FakeRequest& request) {
            if (request.method == "GET" && request.path == path && staleReads-- > 0)
                return FakeAnswer{FakeAnswer::Kind::Answer, 404, absent};
            const FakeAnswer answer = forward(request);
            return request.method == "PUT" && writes++ == 0 ? FakeAnswer{FakeAnswer::Kind::HangUp, 0, {}}
                                                            : answer;
        });
        Retries retries;
        Importer importer({proxy.url()}, {}, retries);
        importer.add({"k", {"v"}, 0});
        QTRY_VERIFY(importer.isIdle());
        QCOMPARE(importer.written(), 1);
        QVERIFY(staleReads < 0);
        QCOMPARE(at(m_client->get(path), "siblings").toArray().size(), 1);
    }

    void theConditionOfARetryTravelsInABatchToo()
    {
        m_client->ask("DELETE", path);
        KeyBatcher keys({QUrl(QStringLiteral("http://127.0.0.1:%1").arg(m_fixture->port()))}, {}, {});
        QMap<QByteArray, int> statuses;
        for (const QByteArray key : {"k", "untouched"}) {
            keys.putIfUnchanged(*Key::fromBytes(key), {.bytes = "v"}, {}, {},
                                [&statuses, key](const ClientResult<ClientValue>& written) {
                                    statuses[key] = written ? 200 : written.error().status;
                                });
        }
        QTRY_COMPARE(statuses, (QMap<QByteArray, int>{{"k", 412}, {"untouched", 200}}));
    }

private:
    FakeAnswer forward(const FakeRequest& request)
    {
        const QByteArray match = request.headers.value("if-match");
        m_client->ask(request.method, request.path + '?' + request.query, request.body,
                      request.headers.value("x-ring-context"),
                      match.isEmpty() ? QByteArray() : "If-Match: " + match + "\r\n");
        return {FakeAnswer::Kind::Answer, m_client->last.status, m_client->last.body};
    }

    // Returns the number of written records; -1 if the import does not end.
    qint64 importRecord(const QByteArrayList& values, const LostAnswer& lost)
    {
        int writes = 0;
        FakeNode proxy([&](const FakeRequest& request) {
            if ((request.method != "PUT" && request.path != "/api/v1/bulk/values") ||
                writes++ != lost.ofWrite)
                return forward(request);
            if (lost.arrives)
                forward(request);
            if (lost.meanwhile)
                lost.meanwhile();
            return FakeAnswer::hangUp();
        });
        Retries retries;
        Importer importer({proxy.url()}, {.bulkAfter = 0}, retries);
        importer.add({"k", values, 0});
        return QTest::qWaitFor([&importer] { return importer.isIdle(); }, patienceMs) ? importer.written()
                                                                                      : -1;
    }

    std::unique_ptr<HttpNodeFixture> m_fixture;
    std::unique_ptr<HttpApiClient> m_client;
};

QTEST_GUILESS_MAIN(ImporterTest)
#include "importer_test.moc"
