// SPDX-License-Identifier: GPL-3.0-or-later
// The bytes of Bitacora's Avro protocol: frames, handshake, calls and answers, also from a hostile client.
#include "nodecore/server/api/dialects/bitacora/avro/call.h"
#include "nodecore/server/api/dialects/bitacora/avro/datum.h"
#include "nodecore/server/api/dialects/bitacora/avro/handshake.h"
#include "nodecore/server/api/dialects/bitacora/avro/netty_frames.h"
#include "tests/unit/io/peer/heap.h"

#include <QTest>

using namespace ringmaster;

namespace {

QByteArray hex(const char* digits)
{
    return QByteArray::fromHex(digits);
}

// Reads frames from bytes that arrive in pieces of that size.
QList<NettyFrame> framesIn(const QByteArray& bytes, qsizetype pieceBytes, qsizetype maxMessageBytes = 100)
{
    NettyFrameReader reader(maxMessageBytes);
    QList<NettyFrame> frames;
    QByteArray rest;
    for (qsizetype at = 0; at < bytes.size(); at += pieceBytes) {
        rest += bytes.mid(at, pieceBytes);
        QByteArrayView left = rest;
        while (const auto frame = reader.next(left))
            frames.append(*frame);
        rest = left.toByteArray();
    }
    return frames;
}

const QByteArray otherHash(16, 'x');

QByteArray handshakeBytes(const QByteArray& clientHash, const QByteArray& clientProtocol,
                          const QByteArray& serverHash)
{
    AvroWriter request;
    request.fixed(clientHash);
    request.number(clientProtocol.isEmpty() ? 0 : 1);
    if (!clientProtocol.isEmpty())
        request.string(clientProtocol);
    request.fixed(serverHash);
    request.number(0);
    return request.take();
}

// A call of that message with strings; no metadata.
QByteArray callBytes(const QByteArray& name, const QByteArrayList& arguments)
{
    AvroWriter call;
    call.emptyMap();
    call.string(name);
    for (const QByteArray& argument : arguments)
        call.string(argument);
    return call.take();
}

Result<std::optional<AvroCall>> read(const QByteArray& call, const QByteArray& protocol = avroProtocolText())
{
    AvroReader reader(call);
    return readCall(reader, ClientProtocol(protocol));
}

} // namespace

class AvroMessageTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aFrameIsTheSameHoweverItIsCutUp();
    void whatIsNoFrameFails_data();
    void whatIsNoFrameFails();
    void aMessageThatIsTooLongLosesItsEnd();
    void theProtocolHasTheHashThatClientsCompute();
    void theHandshakeTellsWhoKnowsWhom_data();
    void theHandshakeTellsWhoKnowsWhom();
    void aClientMayDeclareItsParametersInAnotherOrder();
    void aCallThatDoesNotFitIsRefused_data();
    void aCallThatDoesNotFitIsRefused();
    void answersAreEncodedAsTheSpecificationSays();
    void aLengthAloneCostsNoMemory();
};

void AvroMessageTest::aFrameIsTheSameHoweverItIsCutUp()
{
    const QByteArray bytes = hex("00000007 00000003 00000002 6162 00000000 00000001 63"
                                 "ffffffff 00000001 00000001 64"
                                 "00000008 00000000");
    for (qsizetype pieceBytes = 1; pieceBytes <= bytes.size(); ++pieceBytes) {
        const QList<NettyFrame> frames = framesIn(bytes, pieceBytes);
        QCOMPARE(frames.size(), 3);
        QCOMPARE(frames[0].serial, 7u);
        QCOMPARE(frames[0].message, QByteArray("abc"));
        QCOMPARE(frames[1].serial, 0xffffffffu);
        QCOMPARE(frames[1].message, QByteArray("d"));
        QCOMPARE(frames[2].message, QByteArray());
    }
}

void AvroMessageTest::whatIsNoFrameFails_data()
{
    QTest::addColumn<QByteArray>("bytes");
    QTest::newRow("a negative number of buffers") << hex("00000001 80000000");
    QTest::newRow("too many buffers") << hex("00000001 00010001");
    QTest::newRow("a buffer of 2^31 bytes") << hex("00000001 00000001 80000000");
    QTest::newRow("a web browser") << QByteArray("GET / HTTP/1.1\r\n\r\n");
}

void AvroMessageTest::whatIsNoFrameFails()
{
    QFETCH(QByteArray, bytes);
    NettyFrameReader reader(100);
    QByteArrayView left = bytes;
    QVERIFY(!reader.next(left));
    QVERIFY(reader.failed());
    const QByteArray good = nettyFrame(1, "a");
    left = good;
    QVERIFY(!reader.next(left));
}

void AvroMessageTest::aMessageThatIsTooLongLosesItsEnd()
{
    const QByteArray bytes = hex("00000001 00000002 00000002 6162 00000002 6364") + nettyFrame(2, "abc");
    const QList<NettyFrame> frames = framesIn(bytes, 5, 3);
    QCOMPARE(frames.size(), 2);
    QCOMPARE(frames[0].message, QByteArray("abc"));
    QVERIFY(!frames[0].isWhole);
    QCOMPARE(frames[1].message, QByteArray("abc"));
    QVERIFY(frames[1].isWhole);
}

void AvroMessageTest::theProtocolHasTheHashThatClientsCompute()
{
    // By Avro for Java 1.8.2 (Protocol.getMD5) and avsc 5.7 (Service.hash).
    QCOMPARE(avroProtocolHash().toHex(), QByteArray("1f844de5dfc9fcad8848ab0b305ba37e"));
    QVERIFY(ClientProtocol(avroProtocolText()).find("setValue"));
}

void AvroMessageTest::theHandshakeTellsWhoKnowsWhom_data()
{
    const QByteArray own = avroProtocolHash();
    const QByteArray original = hex("90edfc89fdac71c2acebe90e107da9fc");
    // The protocol's length is a varint of two bytes.
    const QByteArray ownProtocol = hex("02 ea05") + avroProtocolText() + hex("02") + own + hex("00");

    QTest::addColumn<QByteArray>("request");
    QTest::addColumn<QByteArray>("response");
    QTest::addColumn<bool>("isDone");
    QTest::newRow("both know both") << handshakeBytes(own, {}, own) << hex("00 00 00 00") << true;
    QTest::newRow("Bitacora's client")
        << handshakeBytes(original, {}, original) << hex("00 00 00 00") << true;
    QTest::newRow("it takes the node for another")
        << handshakeBytes(own, {}, otherHash) << hex("02") + ownProtocol << true;
    QTest::newRow("the client is unknown")
        << handshakeBytes(otherHash, {}, otherHash) << hex("04") + ownProtocol << false;
    QTest::newRow("and says its protocol")
        << handshakeBytes(otherHash, "{}", own) << hex("00 00 00 00") << true;
}

void AvroMessageTest::theHandshakeTellsWhoKnowsWhom()
{
    QFETCH(QByteArray, request);
    AvroReader reader(request);
    const std::optional<AvroHandshake> handshake = shakeHands(reader);
    QVERIFY(handshake);
    QTEST(handshake->response, "response");
    QTEST(handshake->client.has_value(), "isDone");
    for (qsizetype length = 0; length < request.size(); ++length) {
        AvroReader part(QByteArrayView(request).first(length));
        QVERIFY(!shakeHands(part));
    }
}

void AvroMessageTest::aClientMayDeclareItsParametersInAnotherOrder()
{
    const QByteArray protocol = R"({"messages": {"setValue": {"request": [
        {"name": "value", "type": {"type": "string", "avro.java.string": "String"}},
        {"name": "comment", "type": "string"}, {"name": "key", "type": "string"}]}}})";
    const auto call = read(callBytes("setValue", {"v", "said", "k"}), protocol);
    QVERIFY(call && *call);
    QCOMPARE((*call)->key.bytes(), QByteArray("k"));
    QCOMPARE((*call)->value, QByteArray("v"));
    QVERIFY(!read(callBytes("getValue", {"k"}), protocol));
}

void AvroMessageTest::aCallThatDoesNotFitIsRefused_data()
{
    QTest::addColumn<QByteArray>("call");
    QTest::addColumn<QString>("said");
    const auto row = [](const char* name, const QByteArray& call, const char* said) {
        QTest::newRow(name) << call << QString::fromLatin1(said);
    };
    row("no such message", callBytes("getRawValue", {"k"}), "does not serve getRawValue");
    row("an empty key", callBytes("getValue", {""}), "The key is empty");
    row("a key over its bound", callBytes("getValue", {QByteArray(5000, 'k')}), "5000 bytes");
    row("a value that is no text", callBytes("setValue", {"k", "\xff"}), "\"value\" has to be text");
    row("nothing", {}, "cut off");
    row("half of it", callBytes("setValue", {"k", "value"}).chopped(1), "cut off");
    row("a negative length", hex("00 01"), "cut off");
    row("garbage", QByteArray(1000, '\xff'), "cut off");
}

void AvroMessageTest::aCallThatDoesNotFitIsRefused()
{
    QFETCH(QByteArray, call);
    QFETCH(QString, said);
    const auto result = read(call);
    QVERIFY(!result);
    QVERIFY2(result.error().message.contains(said), qPrintable(result.error().message));
}

void AvroMessageTest::answersAreEncodedAsTheSpecificationSays()
{
    QCOMPARE(emptyAnswer(), hex("00 00"));
    QCOMPARE(valueAnswer(std::nullopt), hex("00 00 00"));
    QCOMPARE(valueAnswer("foo"), hex("00 00 02 06 666f6f"));
    QCOMPARE(errorAnswer(QStringLiteral("no")), hex("00 01 00 04 6e6f"));
}

void AvroMessageTest::aLengthAloneCostsNoMemory()
{
    const QByteArray call = hex("00 8080808008 61"); // a name of 2^30 bytes
    QVERIFY(!read(call));
    const qint64 before = heapInUse();
    for (int i = 0; i < 100; ++i)
        QVERIFY(!read(call));
    QVERIFY(heapInUse() - before < 64 * 1024);
}

QTEST_GUILESS_MAIN(AvroMessageTest)
#include "avro_message_test.moc"
