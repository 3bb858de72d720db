// SPDX-License-Identifier: GPL-3.0-or-later
// The formats, the queue, and an outbox whose receiver is away, slow or unknown.
#include "nodecore/io/stream/reserved_port.h"
#include "nodecore/server/telemetry/metric_writer.h"
#include "nodecore/server/telemetry/outbox.h"
#include "nodecore/server/telemetry/outbox_queue.h"
#include "nodecore/server/telemetry/syslog_message.h"
#include "tests/support/patience.h"

#include <QNetworkDatagram>
#include <QTcpServer>
#include <QTcpSocket>
#include <QUdpSocket>
#include <QtTest>

using namespace ringmaster;
using namespace std::chrono_literals;
using Protocol = Destination::Protocol;

namespace {

Destination local(Protocol protocol, quint16 port)
{
    return {protocol, {QStringLiteral("127.0.0.1"), port}};
}

NameLookup resolvedAs(Result<QList<QHostAddress>> addresses)
{
    std::promise<Result<QList<QHostAddress>>> promise;
    promise.set_value(std::move(addresses));
    return promise.get_future();
}

class Receiver : public QTcpServer {
public:
    explicit Receiver(quint16 port = 0)
    {
        connect(this, &QTcpServer::newConnection, this, [this] {
            connection = nextPendingConnection();
            connect(connection, &QIODevice::readyRead, this,
                    [this, from = connection] { bytes += from->readAll(); });
        });
        if (!listen(QHostAddress::LocalHost, port))
            qFatal("%s", qPrintable(errorString()));
    }

    QTcpSocket* connection = nullptr; // the latest
    QByteArray bytes;
};

QByteArray syslogMessage(const LogEntry& entry, Protocol protocol = Protocol::Udp, quint64 earlier = 6)
{
    const SyslogOrigin origin{.hostName = QStringLiteral("db 1"),
                              .processId = 412,
                              .cluster = QStringLiteral("shop"),
                              .node = QStringLiteral("n1")};
    return SyslogFormat(origin, protocol).messageOf(entry, QDateTime::fromMSecsSinceEpoch(123), earlier);
}

} // namespace

class OutboxTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aSyslogMessageHasTheFieldsAsStructuredData()
    {
        const LogEntry entry{Severity::Warning,
                             "link-down",
                             QStringLiteral("down: {why}"),
                             {{"why", QStringLiteral("a\"]\\\nb")}, {"slots", 3}}};
        const QByteArray message = "<28>1 1970-01-01T00:00:00.123Z db_1 ringnode 412 link-down "
                                   "[meta sequenceId=\"7\"][ringmaster@32473 cluster=\"shop\" node=\"n1\" "
                                   "why=\"a\\\"\\]\\\\ b\" slots=\"3\"] down: a\"]\\\\u000ab slots=3";
        QCOMPARE(syslogMessage(entry), message);
        QCOMPARE(syslogMessage(entry, Protocol::Tls), QByteArray::number(message.size()) + ' ' + message);
        QVERIFY(syslogMessage(entry, Protocol::Udp, 2'147'483'647).contains("sequenceId=\"1\""));
    }

    void aLongSyslogMessageIsCutBetweenCharacters()
    {
        for (int shift = 0; shift < 3; ++shift) {
            const QString text = QString(shift, u'x') + QString(3000, QChar(0x20AC));
            LogEntry entry{Severity::Info, "long", text};
            for (const char* name : {"a", "b", "c", "d", "e", "f", "g", "h", "i"})
                entry.fields.emplace_back(name, text);
            const QByteArray message = syslogMessage(entry);
            QVERIFY(message.size() <= SyslogFormat::maxDatagramBytes);
            QVERIFY(message.isValidUtf8());
            QVERIFY(message.contains("\"] \xEF\xBB\xBF"));
        }
    }

    void aSyslogServerHasDefaults()
    {
        const auto read = [](const char* text) {
            const auto destination = parseSyslogDestination(QLatin1String(text));
            return destination ? destination->toString().toLatin1() : QByteArray("refused");
        };
        QCOMPARE(read("logs"), "udp://logs:514");
        QCOMPARE(read("tcp://logs:601"), "tcp://logs:601");
        QCOMPARE(read("tls://[::1]"), "tls://[::1]:6514");
        for (const char* bad : {"", "tcp://", "http://logs:1", "logs:0", "logs:", "udp://logs/x", "::1"})
            QCOMPARE(read(bad), "refused");
    }

    void labelsBecomePartsOfAGraphitePath()
    {
        GraphiteWriter writer("p", 100);
        writer.sample("keys", {}, 5);
        writer.sample("answers", "peer=\"db.1\",path=\"/api/v1/kv/{key}\",root=\"/\"", 0.25);
        writer.sample("duration_bucket", "le=\"1\"", 1);
        QCOMPARE(writer.lines(),
                 (QByteArrayList{"p.keys 5 100\n", "p.answers.db_1.api_v1_kv_key._ 0.25 100\n"}));
    }

    void aFullQueueDropsItsOldestMessagesButNotTheCurrentBatch()
    {
        OutboxQueue queue(4);
        queue.push("a");
        QCOMPARE(queue.batch(10), QByteArrayList{"a"});
        for (const char* message : {"b", "c", "d", "e", "f"})
            queue.push(message);
        queue.fail(QStringLiteral("away"));
        QCOMPARE(queue.batch(10), QByteArrayList{"a"});
        queue.confirm();
        QCOMPARE(queue.batch(2), (QByteArrayList{"d", "e"}));
        const OutboxStats& stats = queue.stats();
        QCOMPARE((QList{stats.sent, stats.dropped, stats.queued, stats.failures}),
                 (QList<quint64>{1, 2, 3, 1}));
        QVERIFY(stats.problem.isEmpty());
    }

    void messagesWaitUntilTheReceiverIsThere()
    {
        const auto reserved = ReservedPort::on(QHostAddress::LocalHost);
        const quint16 port = reserved->port();
        Outbox outbox(local(Protocol::Tcp, port), {.maxRetryDelay = 250ms});
        outbox.post("a");
        outbox.post("b");
        QTRY_VERIFY(outbox.stats().problem.contains(u"refused"));
        Receiver receiver(port);
        QTRY_COMPARE(receiver.bytes, "ab");
        QTRY_COMPARE(outbox.stats().sent, 2U);

        receiver.connection->abort();
        outbox.post("c");
        QTRY_COMPARE(receiver.bytes, "abc");
    }

    void refusedDatagramsAreSentAgain()
    {
        const auto reserved = ReservedPort::on(QHostAddress::LocalHost);
        const quint16 port = reserved->port();
        Outbox outbox(local(Protocol::Udp, port), {.maxRetryDelay = 250ms});
        outbox.post("a");
        QTRY_VERIFY(outbox.stats().failures > 0);
        QUdpSocket receiver;
        QVERIFY(receiver.bind(QHostAddress::LocalHost, port));
        QTRY_VERIFY(receiver.hasPendingDatagrams());
        QCOMPARE(receiver.receiveDatagram().data(), "a");
    }

    void aReceiverThatNeverReadsCostsOnlyTheQueue()
    {
        constexpr quint64 posted = 5000;
        constexpr qint64 maxBytes = 1'000'000;
        Receiver receiver;
        receiver.pauseAccepting();
        Outbox outbox(local(Protocol::Tcp, receiver.serverPort()),
                      {.maxQueuedBytes = maxBytes, .stallTimeout = 300ms});
        for (quint64 i = 0; i < posted; ++i)
            outbox.post(QByteArray(1000, 'x'));
        QTRY_VERIFY(outbox.stats().problem.contains(u"does not respond"));
        const OutboxStats stats = outbox.stats();
        QVERIFY(stats.queuedBytes <= maxBytes);
        QVERIFY(stats.dropped > 0);
        QCOMPARE(stats.sent + stats.dropped + stats.queued, posted);
    }

    void aLookupThatNeverEndsDelaysNeitherPostingNorTheEnd()
    {
        std::promise<Result<QList<QHostAddress>>> never;
        Outbox outbox(local(Protocol::Tcp, 1),
                      {.lookUp = [&](const QString&) { return never.get_future(); }});
        outbox.post("a");
        QVERIFY(!outbox.flush(QDeadlineTimer(100ms)));
        QCOMPARE(outbox.stats().queued, 1U);
    }

    void flushSkipsThePauseResolvesAgainAndTriesEveryAddress()
    {
        Receiver receiver;
        int lookups = 0;
        const auto lookUp = [&](const QString&) {
            if (++lookups == 1)
                return resolvedAs(failure(ErrorCode::Unavailable, QStringLiteral("no such name")));
            return resolvedAs(
                QList{QHostAddress(QStringLiteral("127.0.0.2")), QHostAddress(QHostAddress::LocalHost)});
        };
        Outbox outbox(local(Protocol::Tcp, receiver.serverPort()), {.firstRetryDelay = 1h, .lookUp = lookUp});
        outbox.post("last");
        QTRY_COMPARE(outbox.stats().problem, QStringLiteral("the name cannot be resolved (no such name)"));
        QVERIFY(outbox.flush(QDeadlineTimer(patienceMs)));
        QTRY_COMPARE(receiver.bytes, "last");
        QCOMPARE(outbox.stats().failures, 1U);
    }
};

QTEST_GUILESS_MAIN(OutboxTest)
#include "outbox_test.moc"
