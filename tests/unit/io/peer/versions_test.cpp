// SPDX-License-Identifier: GPL-3.0-or-later
// This protocol's version beside others: a node made by hand that knows version 6 alone, as it was before
// nodes offered a range of versions.
#include "nodecore/engine/wire/message.h"
#include "tests/unit/io/peer/recorder.h"

#include <QTcpServer>
#include <QTcpSocket>
#include <QTest>
#include <QtEndian>

using namespace ringmaster;

namespace {

QByteArray frame(const QByteArray& body)
{
    char header[4];
    qToBigEndian(static_cast<quint32>(body.size()), header);
    return QByteArray(header, 4) + body;
}

// Says its Hello at once, whoever dialled; refuses each Hello that is not of version 6 to the letter; answers
// each message with the same message.
class VersionSixNode {
public:
    VersionSixNode()
    {
        m_server.listen(QHostAddress::LocalHost);
        QObject::connect(&m_server, &QTcpServer::newConnection, &m_server,
                         [this] { begin(m_server.nextPendingConnection()); });
    }

    QString address() const { return QStringLiteral("127.0.0.1:%1").arg(m_server.serverPort()); }
    void dial(const PeerRecorder& node)
    {
        auto* socket = new QTcpSocket(&m_server);
        socket->connectToHost(QStringLiteral("127.0.0.1"),
                              node.address().section(QLatin1Char(':'), 1).toUShort());
        begin(socket);
    }

    // Larger than those of the nodes under test: it says its welcome first.
    static constexpr NodeId id{99};
    int refused = 0;

private:
    enum class Stage { Hello, Welcome, Up };

    void begin(QTcpSocket* socket)
    {
        Hello hello;
        hello.offer = {6, 6, 0};
        hello.cluster = QStringLiteral("test");
        hello.node = id;
        hello.name = QStringLiteral("n99");
        hello.process = 5;
        hello.peerAddress = address();
        socket->write(frame(hello.encoded()));
        QObject::connect(socket, &QTcpSocket::readyRead, socket,
                         [this, socket, stage = Stage::Hello]() mutable { read(*socket, stage); });
    }

    void read(QTcpSocket& socket, Stage& stage)
    {
        while (socket.bytesAvailable() >= 4) {
            const auto length = qFromBigEndian<quint32>(socket.peek(4).constData());
            if (socket.bytesAvailable() < 4 + qint64{length})
                return;
            take(socket, stage, socket.read(4 + qint64{length}).sliced(4));
        }
    }

    void take(QTcpSocket& socket, Stage& stage, const QByteArray& body)
    {
        if (stage == Stage::Up) {
            socket.write(frame(body));
        } else if (stage == Stage::Welcome) {
            QVERIFY(body.isEmpty());
            stage = Stage::Up;
        } else if (body.startsWith(QByteArray("RNGM\0\6", 6))) {
            QVERIFY(Hello::decode(body)); // which is strict with this version's
            stage = Stage::Welcome;
            socket.write(frame({}));
        } else {
            ++refused;
            socket.write(frame(Refusal{ErrorCode::Newer, QStringLiteral("too new")}.encoded()));
            socket.disconnectFromHost();
        }
    }

    QTcpServer m_server;
};

// A node that offers only these versions.
PeerTransportOptions speaking(quint16 newest, quint16 oldest, quint64 capabilities = 0)
{
    PeerTransportOptions options;
    options.speaks = {newest, oldest, capabilities};
    return options;
}

} // namespace

class PeerVersionsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aNodeOfVersionSixIsAMember_data()
    {
        QTest::addColumn<bool>("itDials");
        QTest::newRow("it dials") << true;
        QTest::newRow("it is dialled") << false;
    }
    void aNodeOfVersionSixIsAMember()
    {
        QFETCH(bool, itDials);
        VersionSixNode old;
        PeerRecorder node(1);
        node.start();
        if (itDials)
            old.dial(node);
        else
            node.transport.setPeers({old.address()});
        QTRY_COMPARE(node.transport.linkCount(), 1);
        QCOMPARE(node.transport.termsWith(old.id), (LinkTerms{6, 0}));
        QCOMPARE(old.refused, itDials ? 0 : 1); // then it is dialled with its own version's hello

        const QByteArray message = wire::encode(wire::Echo{wire::RequestId::received(1, 2), false});
        QCOMPARE(node.transport.send(old.id, message), SendResult::Queued);
        QTRY_COMPARE(node.received, QList<QByteArray>{message});
        QCOMPARE(node.log, QStringList());
    }

    void bothEndsChooseTheNewestCommonVersion_data()
    {
        QTest::addColumn<bool>("newerDials");
        QTest::newRow("the newer one dials") << true;
        QTest::newRow("the older one dials") << false;
    }
    void bothEndsChooseTheNewestCommonVersion()
    {
        QFETCH(bool, newerDials);
        PeerRecorder older(1, 1, speaking(8, 7, 0b011));
        PeerRecorder newer(2, 1, speaking(9, 8, 0b110));
        older.start();
        newer.start();
        PeerRecorder& dialler = newerDials ? newer : older;
        dialler.transport.setPeers({(newerDials ? older : newer).address()});
        QTRY_VERIFY(older.isLinkedWith(newer) && newer.isLinkedWith(older));
        QCOMPARE(older.transport.termsWith(newer.self.node), (LinkTerms{8, 0b010}));
        QCOMPARE(newer.transport.termsWith(older.self.node), (LinkTerms{8, 0b010}));
        QCOMPARE(older.transport.termsWith(NodeId{3}), LinkTerms());
    }

    void withoutACommonVersionBothSayWhatToUpgrade()
    {
        PeerRecorder older(1, 1, speaking(8, 7));
        PeerRecorder newer(2, 1, speaking(10, 9));
        older.start();
        newer.start();
        older.transport.setPeers({newer.address()});
        const QString why = QStringLiteral("n2 speaks peer protocol 9 to 10, n1 speaks 7 to 8. "
                                           "Upgrade ringnode on n1.");
        QTRY_COMPARE(older.refusals, QStringList{why});
        QCOMPARE(newer.count(why), 1);
        QCOMPARE(older.ups + newer.ups, 0);
    }
};

QTEST_GUILESS_MAIN(PeerVersionsTest)
#include "versions_test.moc"
