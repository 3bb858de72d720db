// SPDX-License-Identifier: GPL-3.0-or-later
// What waits for slow clients is bounded in total: real sockets, and a small budget.
#include "nodecore/server/http/web_socket_frames.h"
#include "tests/support/hosted_node.h"
#include "tests/support/http_node_fixture.h"
#include "tests/support/http_test_server.h"
#include "tests/support/patience.h"

using namespace ringmaster;

namespace {

constexpr qint64 budget = 4 * 1024 * 1024;
constexpr qsizetype valueBytes = 1024 * 1024;

QByteArray handshake()
{
    return "GET /api/v1/events HTTP/1.1\r\nHost: localhost\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"
           "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: MDEyMzQ1Njc4OWFiY2RlZg==\r\n\r\n";
}

// As a client sends it, with a mask of zeros.
QByteArray masked(WebSocketOpcode opcode, const QByteArray& payload)
{
    QByteArray frame = webSocketFrame(opcode, payload);
    frame[1] = static_cast<char>(frame[1] | '\x80');
    return frame.insert(2, QByteArray(4, '\0'));
}

} // namespace

class ClientMemoryTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_node = std::make_unique<HostedNode>(
            QStringLiteral("n1"), QList<QString>(), [](NodeHostOptions& options, MemoryStore&) {
                options.node.replicas = options.node.readQuorum = options.node.writeQuorum = 1;
                options.http.memory = budget;
            });
        QTRY_VERIFY(m_node->node().status().isServing());
    }
    void cleanup()
    {
        m_slow.clear();
        m_node.reset();
    }

    void bodiesThatDoNotCome();
    void bodiesThatAreBeingHandled();
    void answersThatAreNotTaken();
    void aFastClientIsNotCutForSlowOnes();
    void pingsOfOneWhoReadsNothing();
    void framesThatAreNotMasked();
    void aSecondContextIsRefused();

private:
    HttpRawClient& newSlowClient()
    {
        m_slow.push_back(std::make_unique<HttpRawClient>(m_node->httpPort()));
        m_slow.back()->socket().setReadBufferSize(1);
        return *m_slow.back();
    }
    qint64 clients(const char* name)
    {
        HttpApiClient client(m_node->httpPort());
        const QJsonObject stats = client.get("/api/v1/stats").value(QStringLiteral("clients")).toObject();
        return stats.value(QLatin1String(name)).toInteger(-1);
    }
    void verifyCut()
    {
        QTRY_VERIFY(clients("cut_for_memory") > 0);
        QVERIFY(clients("held_bytes") <= budget);
        QCOMPARE(clients("held_bytes_most"), budget);
        QCOMPARE(m_node->logged(QStringLiteral("--client-memory")), qsizetype{1});
        HttpApiClient client(m_node->httpPort());
        client.ask("PUT", "/api/v1/kv/after", "still here");
        QCOMPARE(client.last.status, 200);
    }

    std::unique_ptr<HostedNode> m_node;
    std::vector<std::unique_ptr<HttpRawClient>> m_slow;
};

void ClientMemoryTest::bodiesThatDoNotCome()
{
    const QByteArray head =
        "PUT /api/v1/kv/k HTTP/1.1\r\nHost: localhost\r\nContent-Length: " + QByteArray::number(valueBytes) +
        "\r\n\r\n";
    for (int i = 0; i < 8; ++i)
        newSlowClient().send(head + QByteArray(valueBytes - 1, 'v'));
    verifyCut();
    // Whoever was sending hears why.
    const QByteArray refusal = "HTTP/1.1 503 ";
    QTRY_VERIFY(std::any_of(m_slow.begin(), m_slow.end(), [&](const auto& slow) {
        slow->socket().setReadBufferSize(0);
        return slow->socket().peek(refusal.size()) == refusal;
    }));
}

// Nobody is slow but the node itself, which waits for its peers, say: it lets no more in.
void ClientMemoryTest::bodiesThatAreBeingHandled()
{
    HttpListenerOptions options;
    options.memory = budget;
    std::vector<HttpReply> waiting;
    HttpTestServer server(std::move(options),
                          [&](HttpRequest&, const HttpReply& reply) { waiting.push_back(reply); });
    constexpr qsizetype bodyBytes = 64 * 1024;
    const QByteArray put =
        "PUT / HTTP/1.1\r\nHost: localhost\r\nContent-Length: " + QByteArray::number(bodyBytes) + "\r\n\r\n" +
        QByteArray(bodyBytes, 'v');
    const auto isRefused = [&] {
        const size_t before = waiting.size();
        m_slow.push_back(std::make_unique<HttpRawClient>(server.port()));
        QTcpSocket& socket = m_slow.back()->socket();
        m_slow.back()->send(put);
        (void)QTest::qWaitFor([&] { return waiting.size() > before || socket.bytesAvailable() > 0; },
                              patienceMs);
        return waiting.size() == before;
    };
    while (!isRefused())
        QVERIFY(static_cast<qint64>(waiting.size()) * bodyBytes <= budget / 2);
    const RawAnswer refusal = m_slow.back()->next();
    QCOMPARE(refusal.status, 503);
    QVERIFY(refusal.has("Retry-After: 1"));
    QVERIFY(static_cast<qint64>(waiting.size()) * bodyBytes > budget / 4);
    for (const HttpReply& reply : waiting)
        reply.send({.body = "done"});
    QCOMPARE(m_slow.front()->next().status, 200);
    QVERIFY(!isRefused());
}

void ClientMemoryTest::answersThatAreNotTaken()
{
    HttpApiClient client(m_node->httpPort());
    client.ask("PUT", "/api/v1/kv/k", QByteArray(valueBytes, 'v'));
    QCOMPARE(client.last.status, 200);
    // Each asks for several answers ahead, so that the system's own buffers are full.
    for (qint64 held = 1; held < budget / valueBytes; ++held) {
        newSlowClient().send(QByteArray("GET /api/v1/kv/k HTTP/1.1\r\nHost: localhost\r\n\r\n").repeated(16));
        QTRY_VERIFY(clients("held_bytes") >= held * valueBytes);
    }
    // There is no room for another one until it shows that these are slow.
    QTRY_VERIFY((client.get("/api/v1/kv/k"), client.last.status == 200));
    verifyCut();
}

void ClientMemoryTest::aFastClientIsNotCutForSlowOnes()
{
    bodiesThatDoNotCome();
    HttpApiClient client(m_node->httpPort());
    client.ask("PUT", "/api/v1/kv/fast", QByteArray(valueBytes, 'v'));
    QCOMPARE(client.last.status, 200);
    // Large answers wait until it shows who is slow.
    QTRY_VERIFY((client.get("/api/v1/kv/fast"), client.last.status == 200));
    for (int i = 0; i < 20; ++i) {
        const QByteArray path = "/api/v1/kv/fast" + QByteArray::number(i);
        client.ask("PUT", path, QByteArray(valueBytes, 'v'));
        QCOMPARE(client.last.status, 200);
        client.get(path);
        QCOMPARE(client.last.status, 200);
    }
}

// The answers to so many pings are some megabytes, and are not held: pings are not read while one waits.
void ClientMemoryTest::pingsOfOneWhoReadsNothing()
{
    HttpRawClient& client = newSlowClient();
    client.send(handshake());
    const QByteArray pings = masked(WebSocketOpcode::Ping, QByteArray(125, 'p')).repeated(8000);
    const auto isStuck = [&] {
        if (client.socket().bytesToWrite() < 4 * pings.size())
            client.socket().write(pings);
        return clients("held_bytes") > 0 && client.socket().bytesToWrite() >= 4 * pings.size();
    };
    for (int i = 0; i < 20; ++i) {
        QTRY_VERIFY(isStuck()); // the system's buffers may still grow, and take some more
        QVERIFY(clients("held_bytes") < 512 * 1024);
    }
}

void ClientMemoryTest::framesThatAreNotMasked()
{
    HttpRawClient client(m_node->httpPort());
    QCOMPARE(client.ask(handshake()).status, 101);
    client.send(masked(WebSocketOpcode::Ping, "masked"));
    QByteArray received;
    const auto hears = [&](const QByteArray& frame) { return (received += client.rest()).contains(frame); };
    QTRY_VERIFY(hears(webSocketFrame(WebSocketOpcode::Pong, "masked")));
    client.send(webSocketFrame(WebSocketOpcode::Ping, "not masked"));
    QVERIFY(client.waitForEnd());
    QVERIFY(hears(webSocketClose(WebSocketEnd::Protocol)));
    QVERIFY(!received.contains("not masked"));
}

void ClientMemoryTest::aSecondContextIsRefused()
{
    HttpApiClient client(m_node->httpPort());
    for (const QByteArray field : {"X-Ring-Context", "Idempotency-Key"}) {
        const QByteArray twice = field + ": a\r\n" + field.toLower() + ": b\r\n";
        client.ask("PUT", "/api/v1/kv/k", "v", {}, twice);
        QCOMPARE(client.last.status, 400);
        QVERIFY(client.last.body.contains("more than one"));
    }
}

QTEST_GUILESS_MAIN(ClientMemoryTest)
#include "slow_clients_test.moc"
