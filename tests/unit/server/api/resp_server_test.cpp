// SPDX-License-Identifier: GPL-3.0-or-later
// The Redis port of one node, as clients use it and misuse it.
#include "nodecore/server/api/resp/server.h"
#include "tests/support/http_node_fixture.h"
#include "tests/support/patience.h"

#include <QTcpSocket>

#include <sys/socket.h>

using namespace ringmaster;

namespace {

// The fixture's node answers inside the call, so commands would never overlap. Here writes take one turn of
// the event loop, and reads take none and two in alternation: each kind overtakes the other unless it waits.
class OverlappingKeys final : public KeyService {
public:
    explicit OverlappingKeys(KeyService& keys)
        : m_keys(keys)
    {}

    void get(GetRequest request, GetCallback done) override
    {
        after(m_reads++ % 2 * 2, [this, request, done] { m_keys.get(request, done); });
    }
    std::vector<LocalValue> getLocally(std::span<const Key> keys, const RequestOptions& options) override
    {
        if (!hasShortWay)
            return {};
        std::vector<LocalValue> values = m_keys.getLocally(keys, options);
        shortReads += values.size();
        return values;
    }
    void put(PutRequest request, PutCallback done) override
    {
        after(1, [this, request, done] {
            if (beforePut)
                beforePut();
            m_keys.put(request, done);
        });
    }
    void placement(const Key& key, PlacementCallback done) override { m_keys.placement(key, done); }
    void range(RangeRequest request, RangeCallback done) override { m_keys.range(request, done); }
    void keys(const ListRequest& request, KeysCallback done) override
    {
        if (pagesLeft-- > 0)
            return m_keys.keys(request, done);
        done(std::unexpected(
            RequestFailure{{ErrorCode::QuorumNotMet, QStringLiteral("Too few.")}, {}, false}));
    }
    const ClusterSecrets& secrets() const override { return m_keys.secrets(); }
    int mostReplicas() const override { return m_keys.mostReplicas(); }

    std::function<void()> beforePut;
    bool hasShortWay = false; // it answers at once, so nothing would overlap
    size_t shortReads = 0;
    int pagesLeft = std::numeric_limits<int>::max(); // later pages of listings fail

private:
    void after(int turns, const std::function<void()>& call)
    {
        if (turns == 0)
            return call();
        QMetaObject::invokeMethod(
            &m_postbox, [this, turns, call] { after(turns - 1, call); }, Qt::QueuedConnection);
    }

    KeyService& m_keys;
    int m_reads = 0;
    QObject m_postbox;
};

class RespNode {
public:
    explicit RespNode(int replicas = 1, RespServerOptions options = {})
        : m_fixture(replicas)
    {
        options.warn = [this](const QString& line) { log.append(line); };
        server.emplace(RespPorts{m_keys, m_fixture.node().status()}, m_fixture.server().clientMemory(),
                       std::move(options));
        if (!m_fixture.waitUntilServing() || !server->serve(QStringLiteral("127.0.0.1:0")))
            qFatal("The node does not serve.");
    }
    MemoryBudget& memory() { return m_fixture.server().clientMemory(); }
    OverlappingKeys& keys() { return m_keys; }
    quint16 httpPort() const { return m_fixture.port(); }

private:
    HttpNodeFixture m_fixture;
    OverlappingKeys m_keys{m_fixture.node().requests()};

public:
    QStringList log;
    std::optional<RespServer> server; // after the node that it asks
};

class RespClient {
public:
    explicit RespClient(const RespNode& node)
    {
        socket.connectToHost(QHostAddress(QHostAddress::LocalHost), node.server->serverPort());
    }

    // Sends the bytes, and returns everything that comes until `end`, or what came until the deadline.
    QByteArray ask(const QByteArray& commands, const QByteArray& end = "\r\n")
    {
        socket.write(commands);
        QByteArray received;
        // qWaitFor() would sleep after each turn. The node's timer ends each wait.
        const QDeadlineTimer deadline(30'000);
        do {
            QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
            received += socket.readAll();
        } while (!received.endsWith(end) && !isClosed() && !deadline.hasExpired());
        return received;
    }
    bool isClosed() const { return socket.state() == QAbstractSocket::UnconnectedState; }

    QTcpSocket socket;
};

QByteArray bulk(const QByteArray& bytes)
{
    return '$' + QByteArray::number(bytes.size()) + "\r\n" + bytes + "\r\n";
}

QByteArray setCommand(const QByteArray& key, const QByteArray& value)
{
    return "*3\r\n" + bulk("SET") + bulk(key) + bulk(value);
}

// Two versions of the key, written without having seen each other.
void makeConflict(RespClient& client, const QByteArray& key)
{
    client.ask("RING.SET " + key + " one\r\n");
    client.ask("RING.SET " + key + " two\r\n");
}

} // namespace

class RespServerTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theShortWayChangesNoReply();
    void commandsAnswerAsInRedis_data();
    void commandsAnswerAsInRedis();
    void aValueKeepsItsTtlAndExpires();
    void aPipelineIsAnsweredInOrder();
    void aConflictIsSeenAndResolved();
    void theNewestVersionIsForThoseWhoAskForIt();
    void scanReturnsEveryKeyOnce();
    void failedFlushSaysWhatItHasDeleted();
    void largeValuesPassAndLargerOnesAreRefused();
    void anUnmetQuorumIsAnError();
    void aSubscriberOutlastsTheIdleTimeout();
    void whoeverSpeaksNonsenseIsToldAndClosed();
    void requestsOfBrowsersAreNotObeyed_data();
    void requestsOfBrowsersAreNotObeyed();
    void aClientThatEndsItsSideGetsItsReplies();
    void manySmallKeysCountAsMemory();
    void aCommandThatWaitsCountsAsMemory();
    void aCommandStopsWithItsConnection();
    void bytesAreTheSameInBothApis();
};

void RespServerTest::theShortWayChangesNoReply()
{
    RespNode node;
    RespClient client(node);
    makeConflict(client, "two");
    client.ask(setCommand("empty", ""));
    client.ask(setCommand("k", "a"));
    const auto get = [](const QByteArray& key) { return "*2\r\n" + bulk("GET") + bulk(key); };
    // The last value looks like a command.
    const QByteArray pipeline = get("k") + get("absent") + get("empty") + get("two") + setCommand("k", "b") +
                                get("k") + setCommand("k", "a") + "MULTI\r\n" + get("k") + "DISCARD\r\n" +
                                setCommand("other", get("k")) + "PING\r\n";
    const QByteArray replies = client.ask(pipeline, "PONG\r\n");
    QVERIFY(replies.startsWith(bulk("a") + "$-1\r\n" + bulk("") + "-CONFLICT") &&
            replies.contains(bulk("b")));
    node.keys().hasShortWay = true;
    for (const QDeadlineTimer deadline(30'000); node.keys().shortReads < 30;) {
        QVERIFY(!deadline.hasExpired());
        QCOMPARE(client.ask(pipeline, "PONG\r\n"), replies);
    }
}

void RespServerTest::commandsAnswerAsInRedis_data()
{
    QTest::addColumn<QByteArray>("commands");
    QTest::addColumn<QByteArray>("replies");
    const auto row = [](const char* name, const char* commands, const char* replies) {
        QTest::newRow(name) << QByteArray(commands) << QByteArray(replies);
    };
    row("ping", "PING\r\nping hi\r\necho yes\r\n", "+PONG\r\n$2\r\nhi\r\n$3\r\nyes\r\n");
    row("set and get", "SET k v\r\nGET k\r\nGET none\r\nSTRLEN k\r\nSTRLEN none\r\n",
        "+OK\r\n$1\r\nv\r\n$-1\r\n:1\r\n:0\r\n");
    row("set if absent", "SET k a NX\r\nSET k b NX\r\nSET none c XX\r\nSET k d XX\r\nGET k\r\n",
        "+OK\r\n$-1\r\n$-1\r\n+OK\r\n$1\r\nd\r\n");
    row("set and return", "SET k a GET\r\nSET k b GET\r\nSET k c NX GET\r\nGET k\r\n",
        "$-1\r\n$1\r\na\r\n$1\r\nb\r\n$1\r\nb\r\n");
    row("several", "MSET a 1 b 2\r\nMGET a none b\r\nEXISTS a a none\r\nDEL a b none\r\nEXISTS a b\r\n",
        "+OK\r\n*3\r\n$1\r\n1\r\n$-1\r\n$1\r\n2\r\n:2\r\n:2\r\n:0\r\n");
    row("scan after a write", "SET k v\r\nSCAN 0\r\n", "+OK\r\n*2\r\n$1\r\n0\r\n*1\r\n$1\r\nk\r\n");
    row("write after reads", "SET k a\r\nGET k\r\nGET k\r\nSET k b\r\nGET k\r\n",
        "+OK\r\n$1\r\na\r\n$1\r\na\r\n+OK\r\n$1\r\nb\r\n");
    row("no ttl", "TTL k\r\nSETEX k 1000 a\r\nSET k b\r\nPTTL k\r\nSET k c KEEPTTL\r\nTTL k\r\nGET k\r\n",
        ":-2\r\n+OK\r\n+OK\r\n:-1\r\n+OK\r\n:-1\r\n$1\r\nc\r\n");
    row("wrong ttl", "SET k v EX 0\r\nSETEX k soon v\r\nSET k v PX\r\nSET k v EX 5 KEEPTTL\r\nEXISTS k\r\n",
        "-ERR invalid expire time in 'set' command\r\n-ERR value is not an integer or out of range\r\n"
        "-ERR syntax error\r\n-ERR syntax error\r\n:0\r\n");
    row("wrong", "GET\r\nLPUSH k v\r\nSET k v WHAT\r\nSHUTDOWN\r\nMSET a 1 b\r\nSELECT 16\r\n",
        "-ERR wrong number of arguments for 'get' command\r\n"
        "-ERR unknown command 'LPUSH'; Ringmaster has no lists\r\n"
        "-ERR syntax error\r\n"
        "-ERR unknown command 'SHUTDOWN'; COMMAND lists those of this node\r\n"
        "-ERR wrong number of arguments for 'mset' command\r\n"
        "-ERR DB index is out of range\r\n");
    row("version 3", "HELLO 3 SETNAME me\r\nGET none\r\nCLIENT GETNAME\r\n",
        "%7\r\n$6\r\nserver\r\n$10\r\nringmaster\r\n$7\r\nversion\r\n$5\r\n7.0.0\r\n$5\r\nproto\r\n:3\r\n"
        "$2\r\nid\r\n:1\r\n$4\r\nmode\r\n$10\r\nstandalone\r\n$4\r\nrole\r\n$6\r\nmaster\r\n$"
        "7\r\nmodules\r\n*0\r\n"
        "_\r\n$2\r\nme\r\n");
    row("transaction",
        "WATCH m\r\nMULTI\r\nSET m 1\r\nEVAL \"return {redis.call('incr', KEYS[1]), pcall(redis.call, "
        "'incrby', KEYS[1], 'x') or 7}\" 1 m\r\nEXEC\r\nKEYS m\r\nFLUSHDB\r\nGET m\r\n",
        "+OK\r\n+OK\r\n+QUEUED\r\n+QUEUED\r\n*2\r\n+OK\r\n*2\r\n:2\r\n:7\r\n*1\r\n$1\r\nm\r\n+OK\r\n$-1\r\n");
    row("quit", "QUIT\r\nPING\r\n", "+OK\r\n");
}

void RespServerTest::commandsAnswerAsInRedis()
{
    QFETCH(QByteArray, commands);
    QFETCH(QByteArray, replies);
    const RespNode node;
    RespClient client(node);
    QCOMPARE(client.ask(commands, replies), replies);
    QCOMPARE(node.log, QStringList());
}

void RespServerTest::aValueKeepsItsTtlAndExpires()
{
    const RespNode node;
    RespClient client(node);
    QCOMPARE(client.ask("SET k a EX 9000\r\nSET k b KEEPTTL\r\n", "+OK\r\n+OK\r\n"), "+OK\r\n+OK\r\n");
    const qint64 left = client.ask("PTTL k\r\n", "\r\n").mid(1).trimmed().toLongLong();
    QVERIFY(left > 8'000'000 && left <= 9'000'000);
    QCOMPARE(client.ask("PSETEX k 1 c\r\n", "\r\n"), "+OK\r\n");
    QTRY_COMPARE(client.ask("TTL k\r\n", "\r\n"), ":-2\r\n");
    QCOMPARE(client.ask("SET k d NX PX 9000000\r\n", "\r\n"), "+OK\r\n");
}

void RespServerTest::aPipelineIsAnsweredInOrder()
{
    constexpr int commands = 5000; // of each kind
    RespServerOptions options;
    options.maxCalls = 100;
    const RespNode node(1, options);
    RespClient client(node);
    QByteArray sent;
    QByteArray expected;
    for (int i = 0; i < commands; ++i) {
        const QByteArray key = "k" + QByteArray::number(i % 50);
        const QByteArray value = QByteArray::number(i);
        sent += setCommand(key, value) + "GET " + key + "\r\n";
        expected += "+OK\r\n" + bulk(value);
    }
    QVERIFY(client.ask(sent, expected.last(100)) == expected);
}

void RespServerTest::aConflictIsSeenAndResolved()
{
    const RespNode node;
    RespClient client(node);
    makeConflict(client, "k");
    QCOMPARE(client.ask("GET k\r\n"), QByteArray("-CONFLICT 2 versions; use RING.GET\r\n"));
    QVERIFY(client.ask("MGET k none\r\n", "$-1\r\n").startsWith("*2\r\n-CONFLICT"));
    const QByteArray versions = client.ask("RING.GET k\r\n");
    QVERIFY2(versions.contains("\r\none\r\n") && versions.contains("\r\ntwo\r\n"), versions.constData());
    const QByteArray context = versions.split('\n').at(4).trimmed();
    QVERIFY(!context.isEmpty());
    client.ask("RING.SET k both CONTEXT " + context + "\r\n");
    QCOMPARE(client.ask("GET k\r\n"), bulk("both"));
    QVERIFY(client.ask("RING.SET k x CONTEXT nonsense\r\n").startsWith("-ERR "));
    QVERIFY(client.ask("RING.SET k x y\r\n").startsWith("-ERR syntax error"));
}

void RespServerTest::theNewestVersionIsForThoseWhoAskForIt()
{
    const RespNode node;
    RespClient client(node);
    makeConflict(client, "k");
    QCOMPARE(client.ask("CLIENT SIBLINGS NEWEST\r\n"), QByteArray("+OK\r\n"));
    QCOMPARE(client.ask("GET k\r\n"), bulk("two"));
    QCOMPARE(client.ask("SET k three\r\n"), QByteArray("+OK\r\n"));
    RespClient other(node);
    QCOMPARE(other.ask("GET k\r\n"), bulk("three"));
}

void RespServerTest::failedFlushSaysWhatItHasDeleted()
{
    RespNode node;
    RespClient client(node);
    QByteArray command = "MSET";
    for (int i = 0; i < 1200; ++i)
        command += ' ' + QByteArray::number(i) + " v";
    QCOMPARE(client.ask(command + "\r\n"), "+OK\r\n");
    node.keys().pagesLeft = 1;
    QCOMPARE(client.ask("FLUSHDB\r\n"), "-INDOUBT Too few. (keys deleted in earlier batches: 1000)\r\n");
    QCOMPARE(client.ask("FLUSHDB\r\n"), "-NOREPLICAS Too few.\r\n");
}

void RespServerTest::scanReturnsEveryKeyOnce()
{
    constexpr int keys = 500;
    const RespNode node;
    RespClient client(node);
    QByteArray sent;
    for (int i = 0; i < keys; ++i)
        sent += setCommand((i % 2 == 0 ? "even:" : "odd:") + QByteArray::number(i), "v");
    QCOMPARE(client.ask(sent, QByteArray("+OK\r\n").repeated(keys)).size(), 5 * keys);
    QByteArrayList found;
    QByteArray cursor = "0";
    do {
        const QByteArray reply = client.ask("SCAN " + cursor + " MATCH even:* COUNT 10\r\n");
        const QByteArrayList lines = reply.split('\n');
        cursor = lines.at(2).trimmed();
        for (qsizetype i = 5; i < lines.size(); i += 2)
            found.append(lines.at(i).trimmed());
    } while (cursor != "0");
    std::sort(found.begin(), found.end());
    QCOMPARE(found.size(), keys / 2);
    QVERIFY(std::adjacent_find(found.begin(), found.end()) == found.end());
    QVERIFY(found.first().startsWith("even:"));
    QCOMPARE(client.ask("SCAN 99999\r\n"), QByteArray("-ERR invalid cursor\r\n"));
}

void RespServerTest::largeValuesPassAndLargerOnesAreRefused()
{
    RespServerOptions options;
    options.maxCommandBytes = 3'000'000;
    const RespNode node(1, options);
    RespClient client(node);
    const QByteArray value(1'000'000, 'v');
    QCOMPARE(client.ask(setCommand("k", value)), QByteArray("+OK\r\n"));
    QVERIFY(client.ask("GET k\r\n", "v\r\n") == bulk(value));
    QVERIFY(client.ask(setCommand("k", QByteArray(2'000'000, 'w'))).startsWith("-ERR The value has 2000000"));
    QVERIFY(client.ask(setCommand("k", QByteArray(5'000'000, 'w'))).startsWith("-ERR the command is larger"));
    QCOMPARE(client.ask("STRLEN k\r\n"), QByteArray(":1000000\r\n"));
}

void RespServerTest::aSubscriberOutlastsTheIdleTimeout()
{
    RespServerOptions options;
    options.idleTimeout = std::chrono::milliseconds(200);
    const RespNode node(1, options);
    std::optional<RespClient> subscriber;
    // On a loaded machine, the timeout may pass before the command has arrived.
    const auto subscribes = [&] {
        return subscriber.emplace(node).ask("SUBSCRIBE +sdown\r\n", ":1\r\n").endsWith(":1\r\n");
    };
    QVERIFY(QTest::qWaitFor(subscribes, patienceMs));
    const RespClient idler(node);
    QTRY_VERIFY(idler.isClosed());
    QVERIFY(subscriber->ask("PING x\r\n", "x\r\n").contains("pong"));
}

void RespServerTest::anUnmetQuorumIsAnError()
{
    const RespNode node(3);
    RespClient client(node);
    const QByteArray reply = client.ask("SET k v\r\n");
    QVERIFY2(reply.startsWith("-NOREPLICAS "), reply.constData());
}

void RespServerTest::whoeverSpeaksNonsenseIsToldAndClosed()
{
    const RespNode node;
    RespClient client(node);
    const QByteArray replies = "+OK\r\n-ERR Protocol error: expected '$', got ':'\r\n";
    QCOMPARE(client.ask("SET k v\r\n*1\r\n:5\r\nGET k\r\n", replies), replies);
    QTRY_VERIFY(client.isClosed());
}

void RespServerTest::requestsOfBrowsersAreNotObeyed_data()
{
    QTest::addColumn<QByteArray>("firstLine");
    QTest::newRow("POST") << QByteArray("POST / HTTP/1.1\r\n");
    QTest::newRow("another method") << QByteArray("PUT / HTTP/1.1\r\nHost: localhost\r\n");
}

void RespServerTest::requestsOfBrowsersAreNotObeyed()
{
    QFETCH(QByteArray, firstLine);
    const RespNode node;
    RespClient browser(node);
    browser.socket.write(firstLine + "\r\nSET k evil\r\n");
    QTRY_VERIFY(browser.isClosed());
    RespClient client(node);
    QCOMPARE(client.ask("GET k\r\n"), QByteArray("$-1\r\n"));
}

void RespServerTest::aClientThatEndsItsSideGetsItsReplies()
{
    const RespNode node;
    RespClient client(node);
    QVERIFY(client.socket.waitForConnected(patienceMs));
    client.socket.write("SET k v\r\nGET k\r\n");
    QVERIFY(client.socket.flush());
    QCOMPARE(::shutdown(static_cast<int>(client.socket.socketDescriptor()), SHUT_WR), 0);
    QCOMPARE(client.ask({}, bulk("v")), "+OK\r\n" + bulk("v"));
    QTRY_VERIFY(client.isClosed());
}

void RespServerTest::manySmallKeysCountAsMemory()
{
    RespNode node;
    node.memory().countHandled(node.memory().most() / 2 - 50'000); // other clients leave 50 kB
    RespClient client(node);
    QVERIFY(client.ask("MGET" + QByteArray(" k").repeated(1000) + "\r\n").startsWith("-BUSY"));
    QCOMPARE(client.ask(setCommand("k", QByteArray(30'000, 'v'))), QByteArray("+OK\r\n"));
    QVERIFY(client.ask("MGET k k\r\n", "at once\r\n").endsWith("use fewer keys at once\r\n"));
}

void RespServerTest::aCommandThatWaitsCountsAsMemory()
{
    RespNode node;
    QList<qint64> held;
    node.keys().beforePut = [&] { held += node.memory().held(); };
    RespClient client(node);
    const QByteArray replies = "+OK\r\n+OK\r\n";
    QCOMPARE(client.ask(setCommand("k", "v") + setCommand("k", QByteArray(8000, 'v')), replies), replies);
    QVERIFY(held.value(0) > 8000);
}

void RespServerTest::aCommandStopsWithItsConnection()
{
    const RespNode node;
    RespSession session;
    QByteArray reply;
    bool isConnected = true; // for the first key
    const RespPorts& ports = node.server->ports();
    respCommand("mset")->handle({.ports = {ports.keys.forClient(openPrincipal()), ports.node},
                                 .session = session,
                                 .words = {"MSET", "a", "1", "b", "2"},
                                 .done = [&](const QByteArray& bytes) { reply = bytes; },
                                 .mayHold = [&](qsizetype) { return std::exchange(isConnected, false); }});
    QTRY_VERIFY2(reply.contains("1 of the keys failed, 1 did not"), reply.constData());
    RespClient client(node);
    QCOMPARE(client.ask("EXISTS a b\r\n"), QByteArray(":1\r\n"));
}

void RespServerTest::bytesAreTheSameInBothApis()
{
    const RespNode node;
    RespClient client(node);
    const QByteArray value("\0\r\n\xff", 4);
    QCOMPARE(client.ask(setCommand("k", value)), QByteArray("+OK\r\n"));
    HttpApiClient api(node.httpPort());
    api.get("/api/v1/kv/k");
    QVERIFY2(api.last.body.contains(value.toBase64()), api.last.body.constData());
}

QTEST_GUILESS_MAIN(RespServerTest)
#include "resp_server_test.moc"
