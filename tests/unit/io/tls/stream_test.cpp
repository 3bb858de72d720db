// SPDX-License-Identifier: GPL-3.0-or-later
// TlsStream between two ends of a socket pair, and the files that give it an identity.
#include "nodecore/base/utc.h"
#include "nodecore/server/host/node_doors.h"
#include "tests/support/one_byte_stream.h"
#include "tests/support/patience.h"
#include "tests/support/test_pki.h"

#include <QTest>

#include <sys/socket.h>

using namespace ringmaster;
using namespace Qt::StringLiterals;
using State = ByteStream::State;

namespace {

// Sends what it is given, and keeps what arrives.
class End final : private ByteStream::User {
public:
    explicit End(std::unique_ptr<ByteStream> given)
        : stream(std::move(given))
    {
        stream->setUser(*this);
    }
    void send(const QByteArray& bytes)
    {
        unsent += bytes;
        streamWritable();
    }

    std::unique_ptr<ByteStream> stream;
    QByteArray unsent;
    QByteArray received;
    State state = State::Open;
    size_t readAtOnce = 50'000;
    bool closesWhenSent = false;

private:
    void streamReadable() override
    {
        std::vector<char> buffer(readAtOnce);
        const ByteStream::Moved got = stream->read(buffer);
        received.append(buffer.data(), got.bytes);
        state = got.state;
        stream->watchReading(state == State::Open);
    }
    void streamWritable() override
    {
        const qsizetype head = std::min<qsizetype>(unsent.size(), 7);
        const QByteArrayView parts[] = {
            QByteArrayView(unsent).first(head), {}, QByteArrayView(unsent).sliced(head)};
        unsent.remove(0, stream->write(parts).bytes);
        if (closesWhenSent && unsent.isEmpty())
            stream->close();
    }
};

struct Pair {
    Pair(const StreamMaker& dialling, const StreamMaker& accepting)
        : client(dialling(descriptors[0], StreamSide::Dialled))
        , server(accepting(descriptors[1], StreamSide::Accepted))
    {}

    std::array<int, 2> descriptors = [] {
        std::array<int, 2> made{};
        if (::socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0, made.data()) != 0)
            qFatal("no socket pair");
        return made;
    }();
    End client;
    End server;
};

class Lines final : public Log {
public:
    void write(const LogEntry& entry) override { all += lineOf(entry); }
    QStringList all;
};

StreamMaker doorOf(const TlsFiles& files, const QString& name, TlsDoorRules rules = {})
{
    return streamsOf(std::make_shared<TlsDoor>(TlsContext::load(files, name).value(), std::move(rules)));
}

QByteArray numbered(qsizetype size)
{
    QByteArray bytes;
    for (int i = 0; bytes.size() < size; ++i)
        bytes += QByteArray::number(i) + ' ';
    return bytes;
}

} // namespace

class TlsStreamTest : public QObject {
    Q_OBJECT

    TestPki m_pki;
    StreamMaker door(const QString& name, TlsDoorRules rules = {})
    {
        return doorOf(m_pki.node(name), name, std::move(rules));
    }

private Q_SLOTS:
    void carriesBytesBothWays_data()
    {
        QTest::addColumn<int>("size");
        QTest::addColumn<int>("readAtOnce");
        QTest::addColumn<bool>("isCarrierSlow");
        QTest::newRow("more than the socket holds") << 3'000'000 << 50'000 << false;
        QTest::newRow("read in pieces that the socket does not announce") << 40'000 << 100 << false;
        QTest::newRow("over a carrier that moves single bytes") << 300 << 100 << true;
    }
    void carriesBytesBothWays()
    {
        QFETCH(int, size);
        QFETCH(int, readAtOnce);
        QFETCH(bool, isCarrierSlow);
        const TlsDoorRules rules{.handshakeTimeout = std::chrono::minutes(2),
                                 .makeCarrier = isCarrierSlow ? OneByteStream::over : SocketStream::over};
        Pair pair(door(u"n1"_s, rules), door(u"n2"_s, rules));
        const QByteArray bytes = numbered(size);
        for (End* end : {&pair.client, &pair.server}) {
            end->readAtOnce = static_cast<size_t>(readAtOnce);
            end->send(bytes);
        }
        QEventLoop loop; // QTRY_VERIFY would pause after each byte
        QTimer check;
        connect(&check, &QTimer::timeout, &loop, [&, deadline = QDeadlineTimer(patienceMs)] {
            if (pair.client.received.size() + pair.server.received.size() >= 2 * bytes.size() ||
                deadline.hasExpired())
                loop.quit();
        });
        check.start(10);
        loop.exec();
        QVERIFY(pair.server.received == bytes);
        QVERIFY(pair.client.received == bytes);
    }

    void bothSidesKnowEachOtherAndASecret()
    {
        Pair pair(door(u"n1"_s), door(u"n2"_s));
        QVERIFY(pair.client.stream->sharedSecret("a").isEmpty());
        pair.client.send("x");
        QTRY_COMPARE_WITH_TIMEOUT(pair.server.received, "x", patienceMs);
        QCOMPARE(pair.server.stream->remoteCertificate()->name, u"n1"_s);
        QVERIFY(pair.server.stream->remoteCertificate()->isNode);
        QCOMPARE(pair.client.stream->remoteCertificate()->name, u"n2"_s);
        QCOMPARE(pair.client.stream->sharedSecret("a").size(), ByteStream::sharedSecretBytes);
        QCOMPARE(pair.client.stream->sharedSecret("a"), pair.server.stream->sharedSecret("a"));
        QVERIFY(pair.client.stream->sharedSecret("a") != pair.server.stream->sharedSecret("b"));
    }

    void closingAfterACompleteWriteLosesNothing()
    {
        Pair pair(door(u"n1"_s), door(u"n2"_s));
        const QByteArray bytes = numbered(1'000'000);
        pair.server.closesWhenSent = true;
        pair.server.send(bytes);
        QTRY_COMPARE_WITH_TIMEOUT(pair.client.state, State::Ended, patienceMs);
        QVERIFY(pair.client.received == bytes);
    }

    void aSideThatHasFinishedWritingStillReads()
    {
        Pair pair(door(u"n1"_s), door(u"n2"_s));
        pair.client.send("question");
        QTRY_VERIFY_WITH_TIMEOUT(pair.client.unsent.isEmpty(), patienceMs);
        pair.client.stream->finishWriting();
        QTRY_COMPARE_WITH_TIMEOUT(pair.server.state, State::Ended, patienceMs);
        QCOMPARE(pair.server.received, "question");
        pair.server.send("answer");
        QTRY_COMPARE_WITH_TIMEOUT(pair.client.received, "answer", patienceMs);
    }

    void aPlainClientGetsTheDoorsAnswerOnly()
    {
        Pair pair(SocketStream::over, door(u"n1"_s, {.plainAnswer = "use TLS"}));
        pair.server.send("secret");
        pair.client.send("GET / HTTP/1.1\r\n\r\n");
        QTRY_COMPARE_WITH_TIMEOUT(pair.client.state, State::Ended, patienceMs);
        QCOMPARE(pair.client.received, "use TLS");
        pair.client.stream->close();
        QTRY_COMPARE_WITH_TIMEOUT(pair.server.state, State::Broken, patienceMs);
        QVERIFY(pair.server.received.isEmpty());
    }

    void aHandshakeHasADeadline()
    {
        Pair pair(SocketStream::over, door(u"n1"_s, {.handshakeTimeout = std::chrono::milliseconds(20)}));
        QTRY_COMPARE_WITH_TIMEOUT(pair.server.state, State::Broken, patienceMs);
        QVERIFY(pair.server.stream->problem().contains(u"in time"_s));
    }

    void stalledHandshakesKeepNobodyOut()
    {
        const StreamMaker narrow =
            door(u"n1"_s, {.handshakeTimeout = std::chrono::hours(1), .maxHandshakes = 2});
        Pair oldest(SocketStream::over, narrow);
        Pair newer(SocketStream::over, narrow);
        Pair honest(door(u"n2"_s), narrow);
        honest.client.send("x");
        QTRY_COMPARE_WITH_TIMEOUT(honest.server.received, "x", patienceMs);
        QTRY_COMPARE_WITH_TIMEOUT(oldest.server.state, State::Broken, patienceMs);
        QCOMPARE(newer.server.state, State::Open);
    }

    void aBurstOfHandshakesIsSpreadOverTurns()
    {
        const StreamMaker dialling = door(u"n2"_s);
        const StreamMaker accepting = door(u"n1"_s, {.handshakeStepsPerTurn = 2});
        std::list<Pair> pairs;
        for (int i = 0; i < 20; ++i)
            pairs.emplace_back(dialling, accepting);
        const QDeadlineTimer deadline(patienceMs);
        for (qsizetype done = 0; done < 20 && !deadline.hasExpired();) {
            QCoreApplication::processEvents();
            const qsizetype before =
                std::exchange(done, std::ranges::count_if(pairs, [](const Pair& pair) {
                                  return pair.server.stream->remoteCertificate() != nullptr;
                              }));
            QVERIFY(done - before <= 2);
        }
        QVERIFY(!deadline.hasExpired());
    }

    void unfitFilesAreRefusedWithTheReason()
    {
        const TestPki other;
        const TlsFiles good = m_pki.node(u"n1"_s);
        const TlsFiles second = m_pki.node(u"n2"_s);
        const auto refusal = [](const TlsFiles& files, const QString& name = u"n1"_s) {
            const auto loaded = TlsContext::load(files, name);
            return loaded ? QString() : loaded.error().message;
        };
        QCOMPARE(refusal(good), QString());
        const std::pair<QString, QString> cases[] = {
            {refusal(second), u"but this node is named n1"_s},
            {refusal({good.certificate, second.key, good.authority}),
             u"does not belong to the certificate"_s},
            {refusal({good.certificate, good.key, other.authorityFile()}), u"does not vouch"_s},
            {refusal(m_pki.user(u"n1"_s)), u"not the certificate of a node"_s},
            {refusal(m_pki.node(u"old"_s, {}, -1), u"old"_s), u"ringctl pki renew"_s},
            {refusal({good.key, good.key, good.authority}), u"no intact certificate"_s},
            {refusal({good.certificate, good.certificate, good.authority}), u"no private key"_s},
            {refusal({good.certificate, good.key, good.authority + u"-missing"_s}), u"cannot be read"_s}};
        for (const auto& [message, part] : cases)
            QVERIFY2(message.contains(part), qPrintable(part + u" is not in: "_s + message));
    }

    void changedFilesAreLoadedUnlessTheyAreUnfit()
    {
        Lines log;
        const TlsFiles files = m_pki.node(u"n1"_s, {}, 10);
        const auto identity = TlsIdentity::load(files, u"n1"_s, log).value();
        const StreamMaker renewed = identity->openDoor({});
        const QDateTime before = identity->context().expires();
        TestPki::write(files.certificate, "half a file");
        QTRY_COMPARE_WITH_TIMEOUT(log.all.filter(u"previous ones stay in use"_s).size(), 1, patienceMs);
        Pair kept(door(u"n2"_s), renewed);
        kept.client.send("1");
        QTRY_COMPARE_WITH_TIMEOUT(kept.server.received, "1", patienceMs);

        m_pki.node(u"n1"_s, {}, 50);
        QTRY_VERIFY_WITH_TIMEOUT(identity->context().expires() > before.addDays(30), patienceMs);
        kept.client.send("2");
        QTRY_COMPARE_WITH_TIMEOUT(kept.server.received, "12", patienceMs);
    }

    void anAuthorityIsTrustedWhileItIsInTheFile()
    {
        Lines log;
        const TestPki old;
        const QTemporaryDir folder;
        const QString both = folder.filePath(u"both.crt"_s);
        const QByteArray present = readPemFile(m_pki.authorityFile()).value();
        TestPki::write(both, readPemFile(old.authorityFile()).value() + present);
        TlsFiles ours = m_pki.node(u"n1"_s);
        TlsFiles theirs = old.node(u"n2"_s);
        ours.authority = theirs.authority = both;
        const auto identity = TlsIdentity::load(ours, u"n1"_s, log).value();
        Pair pair(doorOf(theirs, u"n2"_s), identity->openDoor({}));
        pair.client.send("1");
        QTRY_COMPARE_WITH_TIMEOUT(pair.server.received, "1", patienceMs);

        TestPki::write(both, present);
        identity->reload();
        pair.client.send("2");
        QTRY_COMPARE_WITH_TIMEOUT(pair.server.state, State::Broken, patienceMs);
        QCOMPARE(pair.server.received, "1");
    }

    void theLogWarnsFourteenDaysBeforeTheExpiry()
    {
        const QDateTime now = QDateTime::fromSecsSinceEpoch(1'800'000'000, utcZone);
        const auto eventsIn = [&now](int days) {
            QByteArray events;
            for (const LogEntry& entry : securityWarnings(
                     {.tls = true, .certificateExpires = now.addDays(days).toSecsSinceEpoch()}, now))
                events += entry.event;
            return events;
        };
        QCOMPARE(eventsIn(15), "");
        QCOMPARE(eventsIn(14), "certificate-expires");
        QCOMPARE(eventsIn(-1), "certificate-expired");
        QVERIFY(securityWarnings({}, now).empty());
    }
};

QTEST_GUILESS_MAIN(TlsStreamTest)
#include "stream_test.moc"
