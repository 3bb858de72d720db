// SPDX-License-Identifier: GPL-3.0-or-later
// Bitacora's Avro port, as clients use it and misuse it.
#include "nodecore/server/api/dialects/bitacora/avro/call.h"
#include "nodecore/server/api/dialects/bitacora/avro/datum.h"
#include "nodecore/server/api/dialects/bitacora/avro/netty_frames.h"
#include "nodecore/server/api/dialects/bitacora/avro/server.h"
#include "tests/support/http_node_fixture.h"
#include "tests/support/patience.h"

#include <QTcpSocket>

using namespace ringmaster;

namespace {

// A node with an Avro port.
class AvroNode {
public:
    explicit AvroNode(int replicas = 1, AvroServerOptions options = {})
        : m_fixture(replicas)
    {
        options.warn = [this](const QString& line) { log.append(line); };
        server.emplace(m_fixture.node().requests(), m_fixture.server().clientMemory(), std::move(options));
        if (!m_fixture.waitUntilServing() || !server->serve(QStringLiteral("127.0.0.1:0")))
            qFatal("The node does not serve.");
    }
    quint16 httpPort() const { return m_fixture.port(); }

private:
    HttpNodeFixture m_fixture;

public:
    QStringList log;
    std::optional<AvroServer> server; // after the node that it asks
};

class AvroClient {
public:
    explicit AvroClient(const AvroNode& node)
    {
        socket.connectToHost(QHostAddress(QHostAddress::LocalHost), node.server->serverPort());
    }

    // The frame of a call. The first one begins with a handshake.
    QByteArray frame(quint32 serial, const QByteArray& name, const QByteArrayList& arguments)
    {
        AvroWriter call;
        if (!std::exchange(m_isConnected, true)) {
            call.fixed(avroProtocolHash());
            call.number(0);
            call.fixed(avroProtocolHash());
            call.number(0);
        }
        call.emptyMap();
        call.string(name);
        for (const QByteArray& argument : arguments)
            call.string(argument);
        return nettyFrame(serial, call.take());
    }

    // Waits for the next frame; its message is empty if none comes.
    NettyFrame next()
    {
        std::optional<NettyFrame> frame;
        (void)QTest::qWaitFor(
            [&] {
                m_in += socket.readAll();
                QByteArrayView left = m_in;
                frame = m_frames.next(left);
                m_in = left.toByteArray();
                return frame || isClosed();
            },
            patienceMs);
        return frame.value_or(NettyFrame());
    }
    QByteArray ask(const QByteArray& name, const QByteArrayList& arguments)
    {
        const bool hasHandshake = !m_isConnected;
        socket.write(frame(1, name, arguments));
        return next().message.mid(hasHandshake ? 4 : 0);
    }
    bool isClosed() const { return socket.state() == QAbstractSocket::UnconnectedState; }

    QTcpSocket socket;

private:
    bool m_isConnected = false;
    NettyFrameReader m_frames{64 * 1024 * 1024};
    QByteArray m_in;
};

QString errorIn(const QByteArray& answer)
{
    AvroReader reader(answer);
    reader.skipMap();
    const bool isError = reader.fixed(1) == QByteArray(1, '\1') && reader.number() == 0;
    return isError ? QString::fromUtf8(reader.string()) : QString();
}

} // namespace

class AvroServerTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void keysAreWrittenReadAndDeleted();
    void whatFailsIsAnErrorAndTheConnectionStays();
    void anUnmetQuorumIsAnError();
    void everyAnswerHasTheSerialOfItsCall();
    void largeAnswersWaitForTheClient();
    void strangersAreClosedWithOneLine_data();
    void strangersAreClosedWithOneLine();
    void whoeverIsTooSlowIsClosed_data();
    void whoeverIsTooSlowIsClosed();
    void onlySoManyMayConnect();
};

void AvroServerTest::keysAreWrittenReadAndDeleted()
{
    AvroNode node;
    AvroClient client(node);
    AvroClient other(node);
    QCOMPARE(client.ask("getValue", {"k"}), valueAnswer(std::nullopt));
    QCOMPARE(client.ask("setValue", {"k", "v\xc3\xbc"}), emptyAnswer());
    QCOMPARE(other.ask("getValue", {"k"}), valueAnswer("v\xc3\xbc"));
    QCOMPARE(other.ask("delete", {"k"}), emptyAnswer());
    QCOMPARE(client.ask("getValue", {"k"}), valueAnswer(std::nullopt));
    QCOMPARE(client.ask("", {}), emptyAnswer());
}

void AvroServerTest::whatFailsIsAnErrorAndTheConnectionStays()
{
    AvroNode node;
    HttpApiClient(node.httpPort()).ask("PUT", "/api/v1/kv/bytes", "\xff\xfe");
    AvroClient client(node);
    QVERIFY(errorIn(client.ask("getValue", {""})).contains(QStringLiteral("key is empty")));
    QVERIFY(errorIn(client.ask("getValue", {"bytes"})).contains(QStringLiteral("is not text")));
    QVERIFY(errorIn(client.ask("setValue", {"k", QByteArray(3'000'000, 'v')}))
                .contains(QStringLiteral("larger than the 1048576 bytes")));
    QCOMPARE(client.ask("getValue", {"k"}), valueAnswer(std::nullopt));
    QCOMPARE(node.log, QStringList());
}

void AvroServerTest::anUnmetQuorumIsAnError()
{
    AvroNode node(3);
    AvroClient client(node);
    const QString said = errorIn(client.ask("setValue", {"k", "v"}));
    QVERIFY2(said.contains(QStringLiteral("quorum")), qPrintable(said));
}

void AvroServerTest::everyAnswerHasTheSerialOfItsCall()
{
    constexpr quint32 calls = 100;
    AvroServerOptions options;
    options.maxCalls = 3;
    AvroNode node(1, options);
    AvroClient client(node);
    QByteArray frames;
    for (quint32 i = 0; i < calls; ++i)
        frames += client.frame(i, "setValue", {QByteArray::number(i), QByteArray::number(i)});
    client.socket.write(frames);
    for (quint32 i = 0; i < calls; ++i)
        QVERIFY(client.next().message.endsWith(emptyAnswer()));
    frames.clear();
    for (quint32 i = 0; i < calls; ++i)
        frames += client.frame(i, "getValue", {QByteArray::number(i)});
    client.socket.write(frames);
    for (quint32 i = 0; i < calls; ++i) {
        const NettyFrame answer = client.next();
        QCOMPARE(answer.message, valueAnswer(QByteArray::number(answer.serial)));
    }
}

void AvroServerTest::largeAnswersWaitForTheClient()
{
    constexpr quint32 calls = 20; // more than the system's buffers take
    const QByteArray value(1'000'000, 'v');
    AvroNode node;
    AvroClient client(node);
    QCOMPARE(client.ask("setValue", {"k", value}), emptyAnswer());
    for (quint32 i = 0; i < calls; ++i)
        client.socket.write(client.frame(i, "getValue", {"k"}));
    for (quint32 i = 0; i < calls; ++i)
        QVERIFY(client.next().message == valueAnswer(value));
}

void AvroServerTest::strangersAreClosedWithOneLine_data()
{
    QTest::addColumn<QByteArray>("bytes");
    QTest::newRow("a web browser") << QByteArray("GET / HTTP/1.1\r\nHost: x\r\n\r\n");
    QTest::newRow("no handshake") << nettyFrame(1, "hello");
    QTest::newRow("zero buffers") << QByteArray(8, '\0');
}

void AvroServerTest::strangersAreClosedWithOneLine()
{
    QFETCH(QByteArray, bytes);
    AvroNode node;
    AvroClient client(node);
    client.ask("", {});
    AvroClient stranger(node);
    stranger.socket.write(bytes + bytes);
    QTRY_VERIFY(stranger.isClosed());
    QCOMPARE(node.log.size(), 1);
    QVERIFY2(node.log.first().contains(QStringLiteral("127.0.0.1")), qPrintable(node.log.first()));
    QCOMPARE(client.ask("getValue", {"k"}), valueAnswer(std::nullopt));
}

void AvroServerTest::whoeverIsTooSlowIsClosed_data()
{
    QTest::addColumn<int>("idleMs");
    QTest::addColumn<int>("frameMs");
    QTest::addColumn<QByteArray>("bytes");
    QTest::newRow("says nothing") << 50 << 60'000 << QByteArray();
    QTest::newRow("stops in a frame") << 60'000 << 50 << nettyFrame(1, "hello").chopped(1);
}

void AvroServerTest::whoeverIsTooSlowIsClosed()
{
    QFETCH(int, idleMs);
    QFETCH(int, frameMs);
    QFETCH(QByteArray, bytes);
    AvroServerOptions options;
    options.idleTimeout = std::chrono::milliseconds(idleMs);
    options.frameTimeout = std::chrono::milliseconds(frameMs);
    AvroNode node(1, options);
    AvroClient client(node);
    client.socket.write(bytes);
    QTRY_VERIFY(client.isClosed());
}

void AvroServerTest::onlySoManyMayConnect()
{
    AvroServerOptions options;
    options.maxConnections = 1;
    AvroNode node(1, options);
    AvroClient first(node);
    QCOMPARE(first.ask("", {}), emptyAnswer());
    AvroClient second(node);
    QVERIFY(second.ask("", {}).isEmpty());
    QCOMPARE(node.log.size(), 1);
    QCOMPARE(first.ask("", {}), emptyAnswer());
}

QTEST_GUILESS_MAIN(AvroServerTest)
#include "avro_server_test.moc"
