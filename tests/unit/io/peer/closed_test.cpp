// SPDX-License-Identifier: GPL-3.0-or-later
// Links and datagrams of a closed cluster: strangers, replays, and valid certificates of other names.
#include "nodecore/engine/membership/swim/message.h"
#include "nodecore/engine/membership/table/member.h"
#include "nodecore/io/peer/datagram_keys.h"
#include "nodecore/io/peer/datagrams.h"
#include "nodecore/io/peer/strangers.h"
#include "nodecore/io/tls/door.h"
#include "tests/support/hosted_node.h"
#include "tests/support/patience.h"
#include "tests/support/test_pki.h"
#include "tests/unit/io/peer/recorder.h"

#include <QSslSocket>
#include <QtEndian>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

constexpr NodeId one{1};
constexpr NodeId two{2};
constexpr DatagramKeys::Time start{};

quint16 portIn(const QString& address)
{
    return address.section(u':', -1).toUShort();
}

// The keys of two members that had these links.
struct KeyPair {
    std::pair<DatagramSessionId, DatagramSessionId> link(const QByteArray& secret)
    {
        const std::pair ids{first.add({one, two}, secret), second.add({two, one}, secret)};
        first.use(ids.first);
        second.use(ids.second);
        return ids;
    }
    DatagramKeys first;
    DatagramKeys second;
};

struct ClosedPeer {
    ClosedPeer(const TestPki& pki, const QString& name)
        : recorder(0, 1,
                   {.helloTimeout = std::chrono::minutes(1),
                    .makeStream = streamsOf(
                        std::make_shared<TlsDoor>(TlsContext::load(pki.node(name), name).value(),
                                                  TlsDoorRules{.admits = TlsDoorRules::Admits::NodesOnly})),
                    .datagramKeys = &keys,
                    .speaks = {}})
    {
        recorder.self.name = name;
        recorder.self.node = nodeIdFor(name, 0);
    }
    DatagramKeys keys;
    PeerRecorder recorder;
};

QByteArray helloFrame(const QString& name, const QString& idOf)
{
    Hello hello;
    hello.cluster = u"test"_s;
    hello.name = name;
    hello.node = nodeIdFor(idOf, 0);
    const QByteArray bytes = hello.encoded();
    QByteArray length(4, '\0');
    qToBigEndian(static_cast<quint32>(bytes.size()), length.data());
    return length + bytes;
}

QByteArray pingFrom(NodeId sender, quint32 sequence, NodeId about = two)
{
    SwimMessage ping;
    ping.about = about;
    ping.from = sender;
    ping.sequence = sequence;
    return ping.encoded(swimTagOf(u"test"_s));
}

std::optional<SwimState> stateOf(HostedNode& observer, const QString& name)
{
    for (const MemberView& view : observer.node().status().members().members) {
        if (view.member.name == name && view.member.state == MemberState::Ready)
            return view.observed;
    }
    return std::nullopt;
}

} // namespace

class ClosedPeersTest : public QObject {
    Q_OBJECT

    TestPki m_pki;
    TestPki m_foreign;

    std::unique_ptr<HostedNode> closedNode(const QString& name, const QList<QString>& join = {})
    {
        return std::make_unique<HostedNode>(
            name, join, [&](NodeHostOptions& options, MemoryStore&) { options.tls = m_pki.node(name); });
    }

private Q_SLOTS:
    void aDatagramIsAcceptedOnceAndInAnyOrder()
    {
        KeyPair keys;
        keys.link("secret");
        const QByteArray early = keys.first.seal(two, "early", start).value();
        const QByteArray late = keys.first.seal(two, "late", start).value();
        QCOMPARE(keys.second.open(late, start).value().content.toByteArray(), "late");
        QCOMPARE(keys.second.open(early, start).value().from, one);
        QVERIFY(!keys.second.open(early, start));
        QVERIFY(!keys.second.open(late, start));
    }

    void aDatagramThatIsChangedOrReflectedIsRefused()
    {
        KeyPair keys;
        keys.link("secret");
        const QByteArray sealed = keys.first.seal(two, "content", start).value();
        QVERIFY(!keys.first.open(sealed, start));
        for (qsizetype i = 0; i < sealed.size(); ++i) {
            QByteArray changed = sealed;
            changed[i] = static_cast<char>(changed[i] ^ 0x40);
            QVERIFY(!keys.second.open(changed, start));
            QVERIFY(!keys.second.open(sealed.first(i), start));
        }
        QVERIFY(keys.second.open(sealed, start)); // forged numbers have not moved the window
    }

    void datagramsPassChangesOfTheKeyButNotFromBehindTheWindow()
    {
        KeyPair keys;
        keys.link("secret");
        const QByteArray heldBack = keys.first.seal(two, "old", start).value();
        for (quint64 i = 0; i < 2 * DatagramKeys::datagramsPerKey; ++i)
            QVERIFY(keys.second.open(keys.first.seal(two, "x", start).value(), start));
        QVERIFY(!keys.second.open(heldBack, start));
    }

    void keysOutliveTheirLinkForAWhile()
    {
        KeyPair keys;
        QVERIFY(!keys.first.seal(two, "x", start));
        const auto [ours, theirs] = keys.link("secret");
        keys.first.end(ours, start);
        keys.second.end(theirs, start);
        for (int attempt = 0; attempt < 20; ++attempt) // connections that never become the link
            keys.second.end(keys.second.add({two, one}, QByteArray::number(attempt)), start);
        const auto last = start + DatagramKeys::afterlife;
        QVERIFY(keys.second.open(keys.first.seal(two, "x", last).value(), last));
        const auto over = last + std::chrono::seconds(1);
        QVERIFY(!keys.second.open(keys.first.seal(two, "x", last).value(), over));
        QVERIFY(!keys.first.seal(two, "x", over));
    }

    void onlySealedDatagramsOfTheirSenderReachTheNode()
    {
        KeyPair keys;
        keys.link("secret");
        KeyPair strangers;
        strangers.link("guess");
        PeerDatagrams port;
        port.sealWith(keys.second);
        QVERIFY(port.listen(QHostAddress::LocalHost, 0));
        QByteArrayList received;
        port.setReceiver([&](const QString&, QByteArrayView content) { received += content.toByteArray(); });
        const QByteArray honest = keys.first.seal(two, pingFrom(one, 1), start).value();
        QUdpSocket socket;
        for (const QByteArray& datagram :
             {pingFrom(one, 2), strangers.first.seal(two, pingFrom(one, 3), start).value(), honest, honest,
              keys.first.seal(two, pingFrom(NodeId{3}, 4), start).value(),
              keys.first.seal(two, pingFrom(one, 5), start).value()})
            socket.writeDatagram(datagram, QHostAddress::LocalHost, port.port());
        QTRY_VERIFY_WITH_TIMEOUT(received.contains(pingFrom(one, 5)), patienceMs);
        QCOMPARE(received, (QByteArrayList{pingFrom(one, 1), pingFrom(one, 5)}));
    }

    void aStrangerGetsOneLogLineAndNothingElse_data()
    {
        QTest::addColumn<QString>("shows");
        QTest::addColumn<QString>("reason");
        for (const auto& [shows, reason] :
             {std::pair{"no TLS", "does not use TLS"},
              {"no certificate", "showed no certificate"},
              {"another authority", "authority that this node does not trust"},
              {"an expired certificate", "has expired"},
              {"a user's certificate", "not that of a node"},
              {"another node's certificate", "calls itself n2, but its certificate is that of n3"},
              {"another node's id", "the id of another node"}})
            QTest::newRow(shows) << QString::fromLatin1(shows) << QString::fromLatin1(reason);
    }
    void aStrangerGetsOneLogLineAndNothingElse()
    {
        QFETCH(QString, shows);
        QFETCH(QString, reason);
        ClosedPeer n1(m_pki, u"n1"_s);
        n1.recorder.start();
        const TlsFiles files = shows == u"another authority"            ? m_foreign.node(u"n2"_s)
                               : shows == u"an expired certificate"     ? m_pki.node(u"n2"_s, {}, -1)
                               : shows == u"a user's certificate"       ? m_pki.user(u"n2"_s)
                               : shows == u"another node's certificate" ? m_pki.node(u"n3"_s)
                               : shows == u"another node's id"          ? m_pki.node(u"n2"_s)
                                                                        : TlsFiles();
        for (int attempt = 0; attempt < 2; ++attempt) {
            QSslSocket socket;
            socket.setSslConfiguration(m_pki.clientConfiguration(files));
            if (shows == u"no TLS")
                socket.connectToHost(u"127.0.0.1"_s, portIn(n1.recorder.address()));
            else
                socket.connectToHostEncrypted(u"127.0.0.1"_s, portIn(n1.recorder.address()));
            socket.write(helloFrame(u"n2"_s, shows == u"another node's id" ? u"n3"_s : u"n2"_s));
            QTRY_COMPARE_WITH_TIMEOUT(socket.state(), QAbstractSocket::UnconnectedState, patienceMs);
            QTRY_COMPARE_WITH_TIMEOUT(n1.recorder.transport.connectionCount(), 0, patienceMs);
            QCOMPARE(socket.bytesAvailable(), 0);
        }
        QCOMPARE(n1.recorder.judged, 0);
        QVERIFY2(n1.recorder.log.size() == 1 && n1.recorder.count(reason) == 1,
                 qPrintable(n1.recorder.log.join(u'\n')));
    }

    void aDialledNodeMustProveItsNameToo()
    {
        ClosedPeer n1(m_pki, u"n1"_s);
        ClosedPeer impostor(m_pki, u"n3"_s);
        impostor.recorder.self.name = u"n2"_s;
        impostor.recorder.self.node = nodeIdFor(u"n2"_s, 0);
        n1.recorder.start();
        impostor.recorder.start();
        n1.recorder.transport.setPeers({impostor.recorder.address()});
        QTRY_COMPARE_WITH_TIMEOUT(n1.recorder.count(u"its certificate is that of n3"_s), 1, patienceMs);
        QCOMPARE(n1.recorder.judged, 0);
        QCOMPARE(n1.recorder.ups, 0);
    }

    void membersThatDialEachOtherAgreeOnKeysThatSurviveTheLink()
    {
        ClosedPeer n1(m_pki, u"n1"_s);
        ClosedPeer n2(m_pki, u"n2"_s);
        n1.recorder.start();
        n2.recorder.start();
        n1.recorder.transport.setPeers({n2.recorder.address()});
        n2.recorder.transport.setPeers({n1.recorder.address()});
        const auto reaches = [](ClosedPeer& from, ClosedPeer& to) {
            const auto now = std::chrono::steady_clock::now();
            const auto sealed = from.keys.seal(to.recorder.self.node, "x", now);
            return sealed && to.keys.open(*sealed, now);
        };
        QTRY_VERIFY_WITH_TIMEOUT(
            n1.recorder.isLinkedWith(n2.recorder) && n2.recorder.isLinkedWith(n1.recorder), patienceMs);
        QVERIFY(reaches(n1, n2) && reaches(n2, n1));
        n1.recorder.transport.setOffer(ProtocolOffer().withVersionInUse(protocolVersion - 1));
        QTRY_COMPARE_WITH_TIMEOUT(n2.recorder.transport.termsWith(n1.recorder.self.node).version,
                                  protocolVersion - 1, patienceMs);
        QCOMPARE(n2.recorder.receivedCount + n2.recorder.downs, 0);
        n2.recorder.transport.attach(nullptr);
        QTRY_COMPARE_WITH_TIMEOUT(n1.recorder.transport.linkCount(), 0, patienceMs);
        QVERIFY(reaches(n1, n2) && reaches(n2, n1));
    }

    void strangersCannotFloodTheLog()
    {
        StrangerLog log;
        qsizetype lines = 0;
        for (int host = 0; host < 1000; ++host)
            lines += log.refused(QString::number(host), u"why"_s, start) ? 1 : 0;
        QCOMPARE(lines, StrangerLog::linesPerPeriod);
        QVERIFY(log.refused(u"0"_s, u"why"_s, start + StrangerLog::period));
    }

    void aClosedNodeAnswersOnlySealedPings()
    {
        const auto n1 = closedNode(u"n1"_s);
        const Hello hello = n1->node().hello();
        ClosedPeer n2(m_pki, u"n2"_s);
        n2.recorder.self.partitioner = hello.partitioner;
        n2.recorder.start();
        n2.recorder.transport.setPeers({hello.peerAddress});
        QTRY_VERIFY_WITH_TIMEOUT(n2.recorder.ups == 1 && n1->host->linkCount() == 1, patienceMs);
        PeerDatagrams port;
        QVERIFY(port.listen(QHostAddress::LocalHost, 0));
        QByteArrayList answers;
        port.setReceiver([&](const QString&, QByteArrayView bytes) { answers += bytes.toByteArray(); });
        const NodeId self = n2.recorder.self.node;
        const auto now = std::chrono::steady_clock::now();
        port.send(hello.node, hello.peerAddress, pingFrom(self, 1, hello.node));
        port.send(hello.node, hello.peerAddress,
                  n2.keys.seal(hello.node, pingFrom(self, 2, hello.node), now).value());
        QTRY_VERIFY_WITH_TIMEOUT(!answers.isEmpty(), patienceMs);
        const auto ack =
            SwimMessage::decode(n2.keys.open(answers.first(), now).value().content, swimTagOf(u"test"_s));
        QCOMPARE(ack.value().sequence, 2U);
    }

    void aClosedClusterNoticesADeathAndAReturn()
    {
        const auto n1 = closedNode(u"n1"_s);
        const auto n2 = closedNode(u"n2"_s, {n1->host->peerAddress()});
        const QString address = addressForRestart();
        const auto startN3 = [&] {
            return std::make_unique<HostedNode>(u"n3"_s, QStringList{n1->host->peerAddress()},
                                                [&](NodeHostOptions& options, MemoryStore&) {
                                                    options.tls = m_pki.node(u"n3"_s);
                                                    options.node.peerAddress = address;
                                                });
        };
        auto n3 = startN3();
        const auto allSeeN3 = [&](SwimState state) {
            return stateOf(*n1, u"n3"_s) == state && stateOf(*n2, u"n3"_s) == state;
        };
        QTRY_VERIFY_WITH_TIMEOUT(allSeeN3(SwimState::Alive), patienceMs);
        n3.reset();
        QTRY_VERIFY_WITH_TIMEOUT(allSeeN3(SwimState::Down), patienceMs);
        n3 = startN3();
        QTRY_VERIFY_WITH_TIMEOUT(allSeeN3(SwimState::Alive), patienceMs);
        QCOMPARE(n1->logged(u"stranger"_s) + n2->logged(u"stranger"_s), 0);
    }
};

QTEST_GUILESS_MAIN(ClosedPeersTest)
#include "closed_test.moc"
