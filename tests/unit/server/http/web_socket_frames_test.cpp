// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/http/web_socket_frames.h"
#include "tests/support/test_seed.h"

#include <QRandomGenerator>
#include <QTest>

using namespace ringmaster;

namespace {

QByteArray bytes(const char* hex)
{
    return QByteArray::fromHex(hex);
}

} // namespace

class WebSocketFramesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    // The examples of RFC 6455, section 5.7.
    void readsWhatAClientSends()
    {
        const QByteArray sent = bytes("818537fa213d7f9f4d5158") + bytes("8a8537fa213d7f9f4d5158");
        WebSocketReader reader(100);
        QByteArray in;
        QList<QByteArray> payloads;
        for (const char byte : sent) { // one by one
            in.append(byte);
            while (const auto frame = reader.next(in))
                payloads.append(frame->payload);
        }
        QCOMPARE(payloads, (QList<QByteArray>{"Hello", "Hello"}));
        QVERIFY(in.isEmpty() && !reader.problem());
    }

    void refusesWhatIsNoFrameOfAClient_data()
    {
        QTest::addColumn<QByteArray>("sent");
        QTest::addColumn<int>("why");
        QTest::newRow("not masked") << bytes("810548656c6c6f") << 1002;
        QTest::newRow("a reserved bit") << bytes("c180") << 1002;
        QTest::newRow("an unknown opcode") << bytes("8380") << 1002;
        QTest::newRow("a ping in pieces") << bytes("0980") << 1002;
        QTest::newRow("a long ping") << bytes("89fe") << 1002;
        QTest::newRow("longer than allowed") << bytes("81fe0065") << 1009;
        QTest::newRow("far longer") << bytes("81ff") << 1009;
    }
    void refusesWhatIsNoFrameOfAClient()
    {
        QFETCH(QByteArray, sent);
        QFETCH(int, why);
        WebSocketReader reader(100);
        QVERIFY(!reader.next(sent));
        QVERIFY(reader.problem());
        QCOMPARE(static_cast<int>(*reader.problem()), why);
    }

    void writesWhatAServerSends()
    {
        QCOMPARE(webSocketFrame(WebSocketOpcode::Text, "Hello"), bytes("810548656c6c6f"));
        QVERIFY(webSocketFrame(WebSocketOpcode::Binary, QByteArray(256, 'x')).startsWith(bytes("827e0100")));
        QVERIFY(webSocketFrame(WebSocketOpcode::Binary, QByteArray(65536, 'x'))
                    .startsWith(bytes("827f0000000000010000")));
        QVERIFY(webSocketAccept("dGhlIHNhbXBsZSBub25jZQ==").contains("s3pPLMBiTxaQ9kYGzzhZRbK+xOo=\r\n"));
    }

    void randomBytesHarmNothing()
    {
        const quint32 seed = testSeed();
        QRandomGenerator random(seed);
        for (int i = 0; i < 10'000; ++i) {
            WebSocketReader reader(100);
            QByteArray in(random.bounded(300), Qt::Uninitialized);
            for (char& byte : in)
                byte = static_cast<char>(random.bounded(256));
            while (const auto frame = reader.next(in))
                QVERIFY(frame->payload.size() <= 100);
        }
    }
};

QTEST_GUILESS_MAIN(WebSocketFramesTest)
#include "web_socket_frames_test.moc"
