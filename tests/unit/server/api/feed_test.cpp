// SPDX-License-Identifier: GPL-3.0-or-later
// The change feed of a complete node, as a long poll, a stream and events; and the client's filter of writes.
#include "nodecore/client/watch/write_filter.h"
#include "nodecore/server/api/feed/feed_server.h"
#include "tests/support/patience.h"
#include "tests/unit/server/access/closed_cluster.h"

#include <QJsonArray>
#include <QRandomGenerator>
#include <QWebSocket>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

constexpr qint64 mib = 1024 * 1024;

QJsonObject objectIn(const QByteArray& json)
{
    return QJsonDocument::fromJson(json).object();
}

// "key=value", or "key=deleted"; siblings are separated by commas.
QString summaryOf(const QJsonValue& change)
{
    QStringList values;
    for (const QJsonValue& sibling : change["siblings"_L1].toArray())
        values += sibling["deleted"_L1].toBool() ? u"deleted"_s : sibling["value"_L1].toString().left(10);
    return change["key"_L1].toString() + u'=' + values.join(u',');
}

QStringList changesIn(const QJsonObject& page)
{
    QStringList changes;
    for (const QJsonValue& change : page["changes"_L1].toArray())
        changes += summaryOf(change);
    return changes;
}

class FeedNode {
public:
    static constexpr size_t mostReaders = 256;

    explicit FeedNode(qint64 capacity = mib)
        : hosted(u"n1"_s, {}, [capacity](NodeHostOptions& options, MemoryStore&) {
            options.node.replicas = 1;
            options.changeLogBytes = capacity;
            options.http.maxFeedReaders = mostReaders;
        })
    {
        if (!QTest::qWaitFor([this] { return hosted.node().status().isServing(); }, patienceMs))
            qFatal("the node does not serve");
    }

    RawAnswer call(const QByteArray& line, const QByteArray& body = {}, const QByteArray& fields = {})
    {
        return m_client.ask(requestText(line, fields, body));
    }
    RawAnswer put(const QByteArray& key, const QByteArray& value = "v")
    {
        return call("PUT /api/v1/kv/" + key, value);
    }
    RawAnswer changes(const QByteArray& query) { return call("GET /api/v1/changes?" + query); }
    QByteArray now() { return textIn(changes("since=now"), "token"); }
    int figure(const char* name)
    {
        return objectIn(call("GET /api/v1/stats").body)
            .value("change_log"_L1)[QLatin1StringView(name)]
            .toInt(-1);
    }
    // Sends a request on a connection of its own, and does not wait for the answer.
    std::unique_ptr<HttpRawClient> open(const QByteArray& query)
    {
        auto client = std::make_unique<HttpRawClient>(hosted.httpPort());
        client->send(requestText("GET /api/v1/changes?" + query));
        return client;
    }

    HostedNode hosted;

private:
    HttpRawClient m_client{hosted.httpPort()};
};

// The answer to a request with stream=1.
class Lines {
public:
    explicit Lines(HttpRawClient& client)
        : head(client.next())
        , m_client(client)
        , m_bytes(client.rest())
    {}

    // Returns an empty object if the stream ends first.
    QJsonObject next()
    {
        const auto hasLine = [this] { return (m_bytes += m_client.socket().readAll()).contains('\n'); };
        (void)QTest::qWaitFor([&] { return hasLine() || m_client.hasEnded(); }, patienceMs);
        const qsizetype length = m_bytes.indexOf('\n') + 1;
        const QJsonObject line = objectIn(m_bytes.first(length));
        m_bytes.remove(0, length);
        return line;
    }
    QJsonObject nextExceptHeartbeats()
    {
        QJsonObject line = next();
        while (line.size() == 1)
            line = next();
        return line;
    }

    const RawAnswer head;

private:
    HttpRawClient& m_client;
    QByteArray m_bytes;
};

ClientSibling versionOf(const QString& actor, quint64 counter, QList<QPair<QString, quint64>> seen = {})
{
    ClientSibling version;
    version.dot = actor + u':' + QString::number(counter);
    version.clock = seen << qMakePair(actor, counter);
    return version;
}

QString passed(WriteFilter& filter, const ClientKeyChange& change)
{
    QStringList dots;
    for (const WatchedWrite& write : filter.newWritesIn(change))
        dots += write.version.dot + (write.isSuperseded ? u" late"_s : QString());
    return dots.join(u", "_s);
}

} // namespace

class FeedTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aNodeWithoutALogSaysHowToGetOne()
    {
        FeedNode node(0);
        const RawAnswer answer = node.changes("since=now");
        QCOMPARE(answer.status, 403);
        QVERIFY(textIn(answer, "message").contains("--change-log"));
        QCOMPARE(node.figure("capacity_bytes"), 0);
    }

    void badParametersAreRefused()
    {
        FeedNode node;
        for (const char* query :
             {"since=yesterday", "since=", "limit=0", "wait_ms=-1", "stream=yes", "form=1"})
            QVERIFY2(node.changes(query).status == 400, query);
    }

    void pagesShowEveryWriteWithItsDot()
    {
        FeedNode node;
        const QByteArray start = node.now();
        const QByteArray dot = textIn(node.put("a", "1"), "dot");
        node.put("a", "2");
        const QByteArray context = textIn(node.call("GET /api/v1/kv/a"), "context");
        node.call("DELETE /api/v1/kv/a", {}, "X-Ring-Context: " + context + "\r\n");

        const RawAnswer first = node.changes("limit=2&since=" + start);
        QCOMPARE(changesIn(objectIn(first.body)), (QStringList{u"a=1"_s, u"a=2,1"_s}));
        QVERIFY(!dot.isEmpty() && first.body.contains(dot) && first.body.contains(R"("more":true)"));
        const RawAnswer second = node.changes("since=" + textIn(first, "token"));
        QCOMPARE(changesIn(objectIn(second.body)), QStringList{u"a=deleted"_s});
        QCOMPARE(textIn(second, "token"), node.now());
        QCOMPARE(changesIn(objectIn(node.changes("since=oldest").body)).size(), 3);
        QCOMPARE(node.figure("logged"), 3);
    }

    void aReaderLearnsTheTtlAndTheExpiry()
    {
        FeedNode node;
        QByteArray token = node.now();
        node.put("a?ttl_s=1", "goes");
        node.put("a", "stays");
        WriteFilter filter;
        QList<WatchedWrite> writes;
        while (writes.size() < 3) {
            const auto page = feedPageFrom(objectIn(node.changes("wait_ms=30000&since=" + token).body));
            QVERIFY(page && !page->changes.isEmpty());
            for (const ClientKeyChange& change : page->changes)
                writes += filter.newWritesIn(change);
            token = page->token.toLatin1();
        }
        QCOMPARE(writes[0].version.ttl.count(), 1);
        QCOMPARE(std::ranges::count(writes, true, &WatchedWrite::isExpiry), 1);
        QCOMPARE(node.call("GET /api/v1/placement/a").body.count(R"("dot")"), 1); // as in a read
    }

    void aJoinPassesOnceAndSupersedesItsParts()
    {
        WriteFilter filter;
        const auto passed = [&filter](const QString& dot, const QList<QPair<QString, quint64>>& clock) {
            ClientKeyChange change;
            ClientSibling& join = change.siblings.emplaceBack();
            join.dot = dot;
            join.clock = clock;
            join.contentType = crdt::contentTypeOf(crdt::Type::Set);
            const QList<WatchedWrite> writes = filter.newWritesIn(change);
            return writes.isEmpty() ? "no" : writes.first().isSuperseded ? "superseded" : "yes";
        };
        QCOMPARE(passed(u"a:1"_s, {{u"a"_s, 1}}), "yes");
        QCOMPARE(passed(u"b:1"_s, {{u"b"_s, 1}}), "yes");
        QCOMPARE(passed(u"b:1"_s, {{u"a"_s, 1}, {u"b"_s, 1}}), "yes");
        QCOMPARE(passed(u"b:1"_s, {{u"a"_s, 1}, {u"b"_s, 1}}), "no");
        QCOMPARE(passed(u"b:1"_s, {{u"a"_s, 2}, {u"b"_s, 1}}), "yes");
        QCOMPARE(passed(u"a:2"_s, {{u"a"_s, 2}}), "superseded");
    }

    void aLongPollWaitsForAKeyWithItsPrefix()
    {
        FeedNode node;
        const auto poll = node.open("prefix=cart/&since=" + node.now());
        QTRY_COMPARE(node.figure("readers"), 1);
        node.put("shop/1");
        node.put("cart/1");
        QCOMPARE(changesIn(objectIn(poll->next().body)), QStringList{u"cart/1=v"_s});
    }

    void eachOfManyStreamsGetsExactlyTheChangesUnderItsPrefix()
    {
        FeedNode node;
        const QByteArrayList prefixes{"", "a", "a", "aa", "ab", "aba", "abb", "b", "bab", "c"};
        QRandomGenerator random(1);
        QStringList written;
        const auto writeSome = [&] {
            for (int i = 0; i < 30; ++i) {
                QByteArray key = QByteArray::number(random.bounded(16, 32), 2).right(random.bounded(1, 5));
                key = key.replace('0', 'a').replace('1', 'b') + QByteArray::number(written.size());
                QCOMPARE(node.put(key).status, 200);
                written << QString::fromLatin1(key) + u"=v"_s;
            }
        };
        std::vector<std::unique_ptr<HttpRawClient>> streams;
        for (const QByteArray& prefix :
             prefixes) { // each begins behind the others, and some with small pages
            streams.push_back(
                node.open("stream=1&since=oldest&limit=" + QByteArray::number(1 + streams.size() % 2 * 999) +
                          "&prefix=" + prefix));
            writeSome();
        }
        for (size_t i = 0; i < streams.size(); ++i) {
            const QByteArray& prefix = prefixes[qsizetype(i)];
            const QString last = QString::fromLatin1(prefix + "z" + QByteArray::number(qulonglong{i}));
            node.put(last.toLatin1());
            written << last + u"=v"_s;
            QStringList expected = written;
            expected.removeIf([&prefix](const QString& each) { return !each.toLatin1().startsWith(prefix); });
            Lines lines(*streams[i]);
            QStringList got;
            for (QJsonObject line = lines.next(); !line.isEmpty(); line = lines.next()) {
                if (line.contains("key"_L1) && got.emplaceBack(summaryOf(line)) == expected.last())
                    break;
            }
            QCOMPARE(got, expected);
        }
    }

    void theTokenAdvancesOverOtherKeys()
    {
        FeedNode node;
        const QByteArray start = node.now();
        node.put("shop/1");
        const RawAnswer answer = node.changes("prefix=cart/&wait_ms=1&since=" + start);
        QCOMPARE(changesIn(objectIn(answer.body)), QStringList());
        QCOMPARE(textIn(answer, "token"), node.now());
    }

    void aReaderThatIsTooFarBehindGetsTheTokenToStartFrom()
    {
        FeedNode node;
        const QByteArray trimmed = node.now();
        for (const char* key : {"a", "b", "c"})
            node.put(key, QByteArray(mib / 2, 'x'));
        for (const QByteArray& query : {trimmed, trimmed + "&stream=1", FeedNode().now()}) {
            const RawAnswer answer = node.changes("since=" + query);
            QCOMPARE(answer.status, 410);
            QCOMPARE(textIn(answer, "error"), "too_far_behind");
            QCOMPARE(textIn(answer, "token"), node.now());
        }
        QCOMPARE(node.figure("gaps"), 3);
    }

    void aStreamBeginsWithItsTokenAndHasALineForEachChange()
    {
        FeedNode node;
        const auto client = node.open("stream=1");
        Lines lines(*client);
        QVERIFY(lines.head.has("Content-Type: application/x-ndjson") &&
                !lines.head.head.contains("content-length"));
        QCOMPARE(lines.next().value("token"_L1).toString().toUtf8(), node.now());
        for (const char* key : {"a", "b"}) {
            node.put(key);
            const QJsonObject line = lines.nextExceptHeartbeats();
            QCOMPARE(summaryOf(line), QString::fromLatin1(key) + u"=v"_s);
            QCOMPARE(line["token"_L1].toString().toUtf8(), node.now());
        }
    }

    void aStreamThatIsNotReadHoldsOnePageAndEndsWithAGap()
    {
        FeedNode node(2 * mib);
        const auto client = node.open("stream=1");
        Lines lines(*client);
        client->socket().setReadBufferSize(1024);
        constexpr int writes = 100; // far more than the buffers of the sockets hold
        for (int i = 0; i < writes; ++i)
            QCOMPARE(node.put(QByteArray::number(i), QByteArray(mib / 4, 'x')).status, 200);
        const QJsonObject stats = objectIn(node.call("GET /api/v1/stats").body);
        QVERIFY(stats["clients"_L1]["held_bytes"_L1].toInt() < mib);

        client->socket().setReadBufferSize(0);
        QJsonObject line = lines.nextExceptHeartbeats();
        for (int i = 0; line.contains("key"_L1); ++i, line = lines.nextExceptHeartbeats())
            QCOMPARE(line.value("key"_L1).toString(), QString::number(i));
        QCOMPARE(line.value("error"_L1).toString(), u"too_far_behind"_s);
        QVERIFY(client->waitForEnd());
    }

    void readersAreBoundedAndThoseThatHangUpMakeRoom()
    {
        FeedNode node;
        const QByteArray since = "wait_ms=300000&since=" + node.now();
        std::vector<std::unique_ptr<HttpRawClient>> readers;
        for (size_t i = 0; i < FeedNode::mostReaders; ++i)
            readers.push_back(node.open(since + (i % 2 == 0 ? "&stream=1" : "")));
        QTRY_COMPARE(node.figure("readers"), int(FeedNode::mostReaders));
        QCOMPARE(node.changes(since).status, 503);
        readers.clear();
        QTRY_COMPARE(node.figure("readers"), 0);
    }

    void aDrainingNodeAnswersPollsAndEndsStreams()
    {
        FeedNode node;
        const QByteArray token = node.now();
        const auto poll = node.open("wait_ms=300000&since=" + token);
        const auto stream = node.open("stream=1");
        QTRY_COMPARE(node.figure("readers"), 2);
        node.hosted.host->drain();
        QCOMPARE(textIn(poll->next(), "token"), token);
        QVERIFY(stream->waitForEnd());
        QTRY_VERIFY(node.hosted.host->isDrained());
    }

    void theEventStreamHasChangesOnlyIfAsked()
    {
        FeedNode node;
        const QByteArray start = node.now();
        node.put("cart/1");
        QStringList seen;
        QWebSocket socket;
        connect(&socket, &QWebSocket::textMessageReceived, this, [&seen](const QString& text) {
            const QJsonObject event = objectIn(text.toUtf8());
            seen += event["type"_L1] == "changes"_L1 ? changesIn(event)
                                                     : QStringList{event["type"_L1].toString()};
        });
        const QString url = u"ws://%1/api/v1/events"_s.arg(node.hosted.host->httpAddress());
        socket.open(QUrl(url + u"?changes=1&prefix=cart/&since="_s + QString::fromLatin1(start)));
        QTRY_VERIFY(seen.size() >= 2);
        QCOMPARE(seen.first(2), (QStringList{u"hello"_s, u"cart/1=v"_s}));
        node.put("shop/1");
        node.put("cart/2");
        QTRY_VERIFY(seen.contains(u"cart/2=v"_s));
        QVERIFY(!seen.contains(u"shop/1=v"_s));

        socket.abort();
        QTRY_COMPARE(node.figure("readers"), 0);
        seen.clear();
        socket.open(QUrl(url));
        QTRY_VERIFY(seen.contains(u"hello"_s));
        QCOMPARE(node.figure("readers"), 0);
    }

    void aGrantOpensItsPrefixForAsLongAsItLasts()
    {
        ClosedCluster cluster(1, [](NodeHostOptions& options) { options.changeLogBytes = mib; });
        const QByteArray shop =
            bearer(cluster.addUser("shop", "none", R"([{"prefix":"cart/","role":"reader"}])"));
        for (const char* query : {"", "?prefix=car", "?prefix=%FFringmaster/"})
            QCOMPARE(cluster.caller(shop).call("GET /api/v1/changes" + QByteArray(query)).status, 403);
        const RawAnswer ofRoot = cluster.asRoot("GET /api/v1/changes?since=oldest&wait_ms=0");
        QVERIFY2(ofRoot.body.contains(R"("changes":[])"), "the users' record is no change");

        TlsCaller client = cluster.caller();
        client.send(requestText("GET /api/v1/changes?stream=1&prefix=cart/", shop));
        Lines lines(client);
        cluster.asRoot("PUT /api/v1/kv/secret", "v");
        cluster.asRoot("PUT /api/v1/kv/cart/1", "v");
        QCOMPARE(summaryOf(lines.nextExceptHeartbeats()), u"cart/1=v"_s);
        cluster.asRoot("PUT /api/v1/users/shop/grants", R"({"grants":[]})");
        cluster.asRoot("PUT /api/v1/kv/cart/2", "v");
        QCOMPARE(lines.nextExceptHeartbeats().value("error"_L1).toString(), u"forbidden"_s);
        QVERIFY(client.waitForEnd());
    }

    void theFilterPassesEachWriteOnce()
    {
        WriteFilter filter;
        const ClientSibling a1 = versionOf(u"a"_s, 1);
        const ClientSibling a2 = versionOf(u"a"_s, 2);
        QCOMPARE(passed(filter, {"k", {a2, a1}}), u"a:1, a:2"_s);
        QCOMPARE(passed(filter, {"k", {a1}}), QString());
        QCOMPARE(passed(filter, {"k", {a2, a1, versionOf(u"b"_s, 1)}}), u"b:1"_s);
        QCOMPARE(passed(filter, {"another key", {a1}}), u"a:1"_s);
    }

    void theFilterMarksAWriteThatComesAfterItsSuccessor()
    {
        WriteFilter filter;
        QCOMPARE(passed(filter, {"k", {versionOf(u"b"_s, 1, {{u"a"_s, 1}})}}), u"b:1"_s);
        QCOMPARE(passed(filter, {"k", {versionOf(u"a"_s, 1)}}), u"a:1 late"_s);
        QCOMPARE(passed(filter, {"k", {versionOf(u"a"_s, 2)}}), u"a:2"_s);
    }

    void aFullFilterForgetsOldWritesAndPassesThemAgain()
    {
        WriteFilter filter(10'000);
        const ClientSibling version = versionOf(u"a"_s, 1);
        for (int i = 0; i < 1000; ++i)
            QCOMPARE(passed(filter, {QByteArray::number(i), {version}}), u"a:1"_s);
        QCOMPARE(passed(filter, {"990", {version}}), QString());
        QCOMPARE(passed(filter, {"0", {version}}), u"a:1"_s);
    }
};

QTEST_GUILESS_MAIN(FeedTest)
#include "feed_test.moc"
