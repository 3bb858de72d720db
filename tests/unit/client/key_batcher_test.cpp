// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/batch/key_batcher.h"
#include "tests/unit/client/fake_node.h"

#include <QTest>

using namespace ringmaster;

namespace {

constexpr int keyCount = 5000;

Key key(int i)
{
    return *Key::fromBytes("k" + QByteArray::number(i));
}

QString textOf(const QJsonObject& object, const char* name)
{
    return object.value(QString::fromLatin1(name)).toString();
}

// Answers a batch with `result` for each entry.
FakeAnswer answerEach(const FakeRequest& request,
                      const std::function<QJsonObject(const QJsonObject&)>& result)
{
    const QJsonObject body = QJsonDocument::fromJson(request.body).object();
    QJsonArray results;
    for (const QJsonValue& entry : body.value(QStringLiteral("entries")).toArray())
        results.append(result(entry.toObject()));
    return FakeAnswer::json(200, {{QStringLiteral("results"), results}});
}

QJsonObject storedValue(const QJsonObject& entry)
{
    QJsonObject value = fake::value("v", textOf(entry, "key").toUtf8());
    value.remove(QStringLiteral("quorum"));
    value.insert(QStringLiteral("status"), 200);
    return value;
}

QJsonObject failed(int status, const char* word)
{
    return {{QStringLiteral("status"), status},
            {QStringLiteral("error"), QString::fromLatin1(word)},
            {QStringLiteral("message"), QStringLiteral("No.")},
            {QStringLiteral("may_exist"), true}};
}

struct Answers {
    int values = 0;
    int errors = 0;
    int mayExist = 0;

    ClientCallback<ClientValue> counter()
    {
        return [this](const ClientResult<ClientValue>& result) {
            ++(result ? values : errors);
            mayExist += !result && result.error().mayExist;
        };
    }
};

} // namespace

class KeyBatcherTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void manyCallsTravelInFewRequests()
    {
        FakeNode node([](const FakeRequest& request) { return answerEach(request, storedValue); });
        ClientOptions writing;
        writing.quorum = 3;
        writing.returnSiblings = false;
        KeyBatcher batcher({node.url()}, {}, writing);
        Answers answers;
        for (int i = 0; i < keyCount; ++i)
            batcher.put(key(i), {.bytes = "\xff"}, "ctx", "id", answers.counter());
        QTRY_COMPARE(answers.values, keyCount);
        QVERIFY2(node.requests().size() < keyCount / 50, QByteArray::number(node.requests().size()));
        const FakeRequest& request = node.requests().first();
        QCOMPARE(request.path, QByteArray("/api/v1/batch"));
        QCOMPARE(request.query, QByteArray("w=3"));
        const QJsonObject entry =
            QJsonDocument::fromJson(request.body)[QStringLiteral("entries")].toArray().first().toObject();
        QCOMPARE(textOf(entry, "op"), QStringLiteral("put"));
        QCOMPARE(textOf(entry, "value_base64"), QStringLiteral("/w=="));
        QCOMPARE(textOf(entry, "context"), QStringLiteral("ctx"));
        QCOMPARE(textOf(entry, "idempotency_key"), QStringLiteral("id"));
    }

    void anAnsweredReadKeepsNothingAlive()
    {
        FakeNode node([](const FakeRequest&) { return FakeAnswer::json(200, fake::value("v")); });
        NodeClient client({node.url(), QUrl(QStringLiteral("http://127.0.0.1:1"))});
        auto held = std::make_shared<int>();
        const std::weak_ptr<int> watched = held;
        bool isAnswered = false;
        client.get(key(0), {}, this, [&isAnswered, held = std::move(held)](const ClientResult<ClientValue>&) {
            isAnswered = true;
        });
        QTRY_VERIFY(isAnswered);
        QVERIFY(watched.expired());
    }

    void aDeleteTravelsWithoutAValue()
    {
        FakeNode node([](const FakeRequest& request) { return answerEach(request, storedValue); });
        KeyBatcher batcher({node.url()}, {}, {});
        Answers answers;
        batcher.remove(key(0), "ctx", {}, answers.counter());
        batcher.remove(key(1), "ctx", {}, answers.counter());
        QTRY_COMPARE(answers.values, 2);
        QCOMPARE(node.requests().first().body,
                 QByteArray(R"({"entries":[{"op":"delete","key":"k0","context":"ctx"},)"
                            R"({"op":"delete","key":"k1","context":"ctx"}]})"));
    }

    void eachCallGetsItsOwnOutcome()
    {
        FakeNode node([](const FakeRequest& request) {
            return answerEach(request, [](const QJsonObject& entry) {
                return textOf(entry, "key") == QStringLiteral("k1") ? failed(503, "quorum_not_met")
                                                                    : storedValue(entry);
            });
        });
        KeyBatcher batcher({node.url()}, {}, {});
        std::optional<ClientResult<ClientValue>> bad;
        Answers answers;
        batcher.put(key(0), {.bytes = "v"}, {}, {}, answers.counter());
        batcher.put(key(1), {.bytes = "v"}, {}, {}, [&](const auto& result) { bad = result; });
        batcher.put(key(2), {.bytes = "v"}, {}, {}, answers.counter());
        QTRY_VERIFY(bad && answers.values == 2);
        QCOMPARE(bad->error().status, 503);
        QVERIFY(bad->error().word == ErrorWord::QuorumNotMet);
        QVERIFY(bad->error().mayExist);
    }

    void batchesToASlowNodeBecomeSmaller()
    {
        FakeNode node([](const FakeRequest&) { return FakeAnswer::never(); });
        ClientOptions writing;
        writing.timeoutMs = 1000;
        KeyBatcher batcher({node.url()}, {}, writing);
        Answers answers;
        for (int i = 0; i < keyCount; ++i)
            batcher.put(key(i), {.bytes = "v"}, {}, {}, answers.counter());
        QTRY_VERIFY(node.requests().size() > 1);
        const qsizetype first = node.requests().first().body.size();
        const qsizetype asked = node.requests().size();
        QTRY_VERIFY(answers.errors > 0);
        QTRY_VERIFY(node.requests().size() > asked);
        QVERIFY(node.requests().last().body.size() < first);
    }

    void theKeysOfARefusedBatchAreAskedForSingly()
    {
        FakeNode node([](const FakeRequest& request) {
            return request.path.endsWith("/batch")
                       ? FakeAnswer::json(404, failed(404, "absent"))
                       : FakeAnswer::json(200, fake::value("v", request.path.mid(11)));
        });
        KeyBatcher batcher({node.url()}, {}, {});
        Answers answers;
        for (int i = 0; i < 10; ++i)
            batcher.get(key(i), answers.counter());
        QTRY_COMPARE(answers.values, 10);
        QCOMPARE(node.count("/api/v1/batch"), 1);
    }

    void aRefusedClientIsNotTriedAgainForEachKey()
    {
        for (const ErrorWord word :
             {ErrorWord::Unauthenticated, ErrorWord::Forbidden, ErrorWord::TooManyAttempts}) {
            const int status = httpStatusOf(word);
            FakeNode node([=](const FakeRequest&) {
                return FakeAnswer::json(status, failed(status, wordOf(word).data()));
            });
            KeyBatcher batcher({node.url()}, {}, {});
            Answers answers;
            for (int i = 0; i < 10; ++i)
                batcher.get(key(i), answers.counter());
            QTRY_COMPARE(answers.errors, 10);
            QCOMPARE(node.requests().size(), 1);
        }
    }

    void aValueThatTheAnswerHadNoRoomForIsAskedForAgain()
    {
        FakeNode node([](const FakeRequest& request) {
            return request.path.endsWith("/batch")
                       ? answerEach(request, [](const QJsonObject&) { return failed(413, "too_large"); })
                       : FakeAnswer::json(200, fake::value("v", request.path.mid(11)));
        });
        KeyBatcher batcher({node.url()}, {}, {});
        Answers answers;
        batcher.get(key(0), answers.counter());
        batcher.get(key(1), answers.counter());
        QTRY_COMPARE(answers.values, 2);
    }

    void aWriteWithAStrangeResultHasNotSucceeded()
    {
        FakeNode node([](const FakeRequest& request) {
            return answerEach(request, [](const QJsonObject& entry) {
                QJsonObject absent = failed(404, "absent");
                absent.insert(QStringLiteral("key"), QStringLiteral("k0"));
                return textOf(entry, "key") == QStringLiteral("k0") ? absent : QJsonObject();
            });
        });
        KeyBatcher batcher({node.url()}, {}, {});
        Answers answers;
        batcher.put(key(0), {.bytes = "v"}, {}, {}, answers.counter());
        batcher.put(key(1), {.bytes = "v"}, {}, {}, answers.counter());
        QTRY_COMPARE(answers.values + answers.errors, 2);
        QCOMPARE(answers.mayExist, 2);
    }

    void writesWithoutAnAnswerMayExist_data()
    {
        QTest::addColumn<int>("status");
        QTest::addColumn<QByteArray>("body");
        QTest::newRow("the connection ends") << 0 << QByteArray();
        QTest::newRow("a proxy gives up") << 504 << QByteArray("<h1>Gateway Time-out</h1>");
        QTest::newRow("a proxy gives up in JSON") << 502 << QByteArray(R"({"message":"Bad Gateway"})");
    }
    void writesWithoutAnAnswerMayExist()
    {
        QFETCH(const int, status);
        QFETCH(const QByteArray, body);
        FakeNode node([&](const FakeRequest&) {
            return status == 0 ? FakeAnswer::hangUp() : FakeAnswer{FakeAnswer::Kind::Answer, status, body};
        });
        KeyBatcher batcher({node.url()}, {}, {});
        Answers answers;
        batcher.put(key(0), {.bytes = "v"}, {}, {}, answers.counter());
        batcher.put(key(1), {.bytes = "v"}, {}, {}, answers.counter());
        QTRY_COMPARE(answers.mayExist, 2);
    }

    void anAnswerAboutOtherKeysIsNone()
    {
        FakeNode node([](const FakeRequest& request) {
            return answerEach(request, [](const QJsonObject&) {
                return storedValue({{QStringLiteral("key"), QStringLiteral("other")}});
            });
        });
        KeyBatcher batcher({node.url()}, {}, {});
        Answers answers;
        batcher.get(key(0), answers.counter());
        batcher.get(key(1), answers.counter());
        QTRY_COMPARE(answers.errors, 2);
    }

    void withoutNodesEachCallFails()
    {
        KeyBatcher batcher({}, {}, {});
        Answers answers;
        batcher.get(key(0), answers.counter());
        QTRY_COMPARE(answers.errors, 1);
    }
};

QTEST_GUILESS_MAIN(KeyBatcherTest)
#include "key_batcher_test.moc"
