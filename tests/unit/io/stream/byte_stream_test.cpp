// SPDX-License-Identifier: GPL-3.0-or-later
// The plain stream, and the protocols over a stream that gives and takes one byte at a time.
#include "nodecore/io/stream/socket_stream.h"
#include "nodecore/server/http/web_socket.h"
#include "tests/support/http_raw_client.h"
#include "tests/support/http_test_server.h"
#include "tests/support/one_byte_stream.h"
#include "tests/unit/io/peer/recorder.h"

#include <QTest>

#include <array>
#include <sys/socket.h>
#include <unistd.h>

using namespace ringmaster;

namespace {

// One end of a pair of sockets under a SocketStream, and what it tells its user.
class StreamEnd final : private ByteStream::User {
public:
    explicit StreamEnd(int descriptor)
        : stream(std::make_unique<SocketStream>(descriptor))
    {
        stream->setUser(*this);
    }

    std::unique_ptr<SocketStream> stream;
    QByteArray received;
    ByteStream::State state = ByteStream::State::Open;
    int writable = 0;
    bool isDroppedWhenReadable = false;

private:
    void streamReadable() override
    {
        if (isDroppedWhenReadable)
            return stream.reset();
        char buffer[4096];
        const ByteStream::Moved got = stream->read(buffer);
        received.append(buffer, got.bytes);
        state = got.state;
        if (state != ByteStream::State::Open)
            stream->watchReading(false);
    }
    void streamWritable() override
    {
        ++writable;
        const QByteArrayView last = "!";
        QCOMPARE(stream->write({&last, 1}).bytes, 1);
    }
};

class StreamPair {
public:
    StreamPair()
    {
        int ends[2];
        if (::socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0, ends) != 0)
            qFatal("no pair of sockets");
        a = std::make_unique<StreamEnd>(ends[0]);
        b = std::make_unique<StreamEnd>(ends[1]);
    }
    std::unique_ptr<StreamEnd> a;
    std::unique_ptr<StreamEnd> b;
};

} // namespace

class ByteStreamTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void partsArriveInOrder()
    {
        StreamPair pair;
        const QByteArrayView parts[] = {"one ", "", "two ", "three"};
        QCOMPARE(pair.a->stream->write(parts).bytes, 13);
        QVERIFY(!pair.a->stream->isBlocked());
        QTRY_COMPARE(pair.b->received, QByteArray("one two three"));
    }

    void partsOfEverySizeArriveWhole()
    {
        StreamPair pair;
        std::array<char, 5000> buffer{};
        for (qsizetype size = 0; size < 4200; ++size) {
            const QByteArray body(size, 'b');
            const QByteArrayView parts[] = {"head", body, "!"};
            QCOMPARE(pair.a->stream->write(parts).bytes, size + 5);
            const qsizetype got = pair.b->stream->read(buffer).bytes;
            QCOMPARE(QByteArray(buffer.data(), got), "head" + body + "!");
        }
    }

    void whoHasFinishedWritingStillReads()
    {
        StreamPair pair;
        pair.a->stream->finishWriting();
        QTRY_COMPARE(pair.b->state, ByteStream::State::Ended);
        const QByteArrayView answer = "answer";
        QCOMPARE(pair.b->stream->write({&answer, 1}).bytes, answer.size());
        QTRY_COMPARE(pair.a->received, QByteArray("answer"));
    }

    void aBlockedStreamSaysWhenItTakesMore()
    {
        StreamPair pair;
        pair.b->stream->watchReading(false);
        const QByteArray much(1 << 20, 'x');
        const QByteArrayView part = much;
        qsizetype sent = 0;
        while (!pair.a->stream->isBlocked())
            sent += pair.a->stream->write({&part, 1}).bytes;
        QCOMPARE(pair.a->writable, 0);
        pair.b->stream->watchReading(true);
        QTRY_COMPARE(pair.b->received.size(), sent + 1);
        QCOMPARE(pair.a->writable, 1); // its one byte was taken, so it is not asked again
    }

    void writingToNobodyBreaksTheStream()
    {
        StreamPair pair;
        pair.b.reset();
        const QByteArrayView word = "word";
        QCOMPARE(pair.a->stream->write({&word, 1}).state, ByteStream::State::Broken);
        QCOMPARE(pair.a->stream->problem(), QStringLiteral("broken pipe"));
    }

    void aUserMayDestroyTheStreamThatCallsIt()
    {
        StreamPair pair;
        pair.b->isDroppedWhenReadable = true;
        const QByteArrayView word = "word";
        QCOMPARE(pair.a->stream->write({&word, 1}).bytes, word.size());
        QTRY_VERIFY(!pair.b->stream);
    }

    void membersTalkOneByteAtATime()
    {
        PeerTransportOptions options;
        options.makeStream = OneByteStream::over;
        PeerRecorder a(1, 1, options);
        PeerRecorder b(2, 1, options);
        PeerRecorder stranger(3, 1, options);
        stranger.self.cluster = QStringLiteral("other");
        stranger.isLenient = true;
        for (PeerRecorder* node : {&a, &b, &stranger})
            node->start();
        a.transport.setPeers({b.address()});
        stranger.transport.setPeers({b.address()});
        QTRY_VERIFY(a.isLinkedWith(b) && b.isLinkedWith(a));
        const QList<QByteArray> messages{"short", QByteArray(3000, 'x'), "last"};
        for (const QByteArray& message : messages)
            QCOMPARE(a.transport.send(b.self.node, message), SendResult::Queued);
        QTRY_COMPARE(b.received, messages);
        QTRY_COMPARE(stranger.refusals, QStringList{QStringLiteral("This is cluster test.")});
    }

    void clientsAreServedOneByteAtATime()
    {
        HttpListenerOptions options;
        options.makeStream = OneByteStream::over;
        HttpTestServer server(std::move(options), [](HttpRequest& request, const HttpReply& reply) {
            reply.send({.contentType = "text/plain", .body = request.body + request.body});
        });
        HttpRawClient client(server.port());
        const QByteArray request = "PUT /x HTTP/1.1\r\nHost: localhost\r\nContent-Length: 4\r\n\r\nbody";
        client.send(request + request);
        QCOMPARE(client.next().body, QByteArray("bodybody"));
        QCOMPARE(client.next().body, QByteArray("bodybody"));
    }

    void aWebSocketGoesOnWithTheStream()
    {
        MemoryBudget budget(1 << 20, [] {});
        std::unique_ptr<WebSocket> webSocket;
        HttpListenerOptions options;
        options.makeStream = OneByteStream::over;
        options.takeWebSocket = [&](WebSocketHandshake handshake) {
            webSocket = std::make_unique<WebSocket>(budget, std::move(handshake));
            webSocket->sendText("news");
        };
        HttpTestServer server(std::move(options), {});
        HttpRawClient client(server.port());
        client.send("GET / HTTP/1.1\r\nHost: localhost\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"
                    "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n");
        QCOMPARE(client.next().status, 101);
        QByteArray frames = client.rest();
        QTRY_COMPARE((frames += client.socket().readAll(), frames),
                     webSocketFrame(WebSocketOpcode::Text, "news"));
        client.send(QByteArray::fromHex("888000000000")); // a masked close
        QTRY_COMPARE((frames += client.socket().readAll(), frames.size()), qsizetype{6 + 4});
        QVERIFY(client.waitForEnd());
    }
};

QTEST_GUILESS_MAIN(ByteStreamTest)
#include "byte_stream_test.moc"
