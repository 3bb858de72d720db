// SPDX-License-Identifier: GPL-3.0-or-later
// A real node, seen by the real promtool, carbon and rsyslog; and the files in packaging/monitoring.
#include "nodecore/server/kafka/kafka_client.h"
#include "tests/cluster/ringnode_process.h"
#include "tests/cluster/telemetry_receivers.h"
#include "tests/support/http_node_fixture.h"
#include "tests/support/paths/paths.h"
#include "tests/support/patience.h"
#include "tests/support/test_pki.h"
#include "tests/support/text_matches.h"

#include <QJsonArray>
#include <QtTest>

using namespace ringmaster;

namespace {

QString monitoringFile(const char* name)
{
    return sourcePath("packaging/monitoring/") + QLatin1String(name);
}

// Empty if promtool accepts.
QByteArray objectionsOfPromtool(const char* command, const QStringList& files, const QByteArray& input = {})
{
    QProcess promtool;
    promtool.setProcessChannelMode(QProcess::MergedChannels);
    promtool.start(QStringLiteral("promtool"), QString::fromLatin1(command).split(u' ') + files);
    promtool.write(input);
    promtool.closeWriteChannel();
    if (!promtool.waitForFinished(patienceMs))
        return "promtool does not run";
    return promtool.exitCode() == 0 ? QByteArray() : "refused: " + promtool.readAll();
}

class MonitoredNode {
    QTemporaryDir m_folder;

public:
    // options: separated by spaces.
    explicit MonitoredNode(const QString& options)
        : process(RingnodeProcess::alone(QStringLiteral("n1"), m_folder.path()) +
                  (QStringLiteral("--replicas 1 ") + options).split(u' ', Qt::SkipEmptyParts))
    {}

    QByteArray ask(const char* method, const char* path, const char* body = "")
    {
        HttpApiClient client(process.listening(QStringLiteral("http")).section(u':', -1).toUShort());
        client.ask(method, path, body);
        return client.last.status == 200 ? client.last.body : QByteArray();
    }
    // -1 if the node has no such sample.
    double metric(const QByteArray& sample)
    {
        for (const QByteArray& line : ask("GET", "/metrics").split('\n')) {
            if (line.startsWith("ringmaster_" + sample + ' '))
                return line.split(' ').last().toDouble();
        }
        return -1;
    }
    bool stop()
    {
        process.signal(SIGTERM);
        return process.waitForEnd() && process.exitCode() == 0;
    }

    RingnodeProcess process;
};

QJsonObject structuredData(const QJsonObject& message, const char* id)
{
    return message[u"$!"][u"rfc5424-sd"][QLatin1String(id)].toObject();
}

} // namespace

class MonitoringTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void promtoolAcceptsTheRulesAndEachOfThemIsTested()
    {
        QCOMPARE(objectionsOfPromtool("check rules", {monitoringFile("alerts.yml")}), "");
        QCOMPARE(objectionsOfPromtool("test rules", {monitoringFile("alerts_test.yml")}), "");
        QCOMPARE(missingFrom(allMatches("alertname=\"(\\w+)", contentOf(monitoringFile("alerts_test.yml"))),
                             allMatches(R"(alert: (\w+))", contentOf(monitoringFile("alerts.yml")))),
                 QString());
    }

    void promtoolAcceptsTheExampleConfiguration()
    {
        const QTemporaryDir folder;
        for (const char* name : {"prometheus.yml", "alerts.yml", "ringmaster.token", "ca.crt"})
            writtenTo(folder.filePath(QLatin1String(name)), contentOf(monitoringFile(name)));
        QCOMPARE(objectionsOfPromtool("check config", {folder.filePath(QStringLiteral("prometheus.yml"))}),
                 "");
    }

    void promtoolParsesEveryQueryOfTheBoard()
    {
        QByteArray rules = "groups:\n- name: board\n  rules:\n";
        int queries = 0;
        const QJsonDocument board = QJsonDocument::fromJson(contentOf(monitoringFile("grafana.json")));
        for (const QJsonValue panel : board[u"panels"].toArray()) {
            for (const QJsonValue target : panel[u"targets"].toArray())
                rules += "  - record: q" + QByteArray::number(++queries) + "\n    expr: '" +
                         target[u"expr"].toString().toUtf8().replace("$__rate_interval", "1m") + "'\n";
        }
        QVERIFY(queries > 0);
        const QTemporaryDir folder;
        QCOMPARE(
            objectionsOfPromtool("check rules", {writtenTo(folder.filePath(QStringLiteral("r.yml")), rules)}),
            "");
    }

    void promtoolAcceptsTheMetricsOfPeersAndRequests()
    {
        MonitoredNode node({});
        QVERIFY2(node.process.waitUntilServing(), qPrintable(node.process.log()));
        const QTemporaryDir folder;
        RingnodeProcess peer(
            RingnodeProcess::alone(QStringLiteral("n2"), folder.path()) +
            QStringList{QStringLiteral("--join"), node.process.listening(QStringLiteral("peer"))});
        QTRY_COMPARE(node.metric("peer_reachable{peer=\"n2\"}"), 1.0);
        QTRY_VERIFY(!node.ask("PUT", "/api/v1/kv/k", "v").isEmpty());
        const QByteArray text = node.ask("GET", "/metrics");
        QVERIFY(text.contains("ringmaster_request_duration_seconds_bucket{"));
        QCOMPARE(objectionsOfPromtool("check metrics", {}, text), "");
    }

    void aNodeServesEveryMetricOfTheRulesAndTheBoard()
    {
        const Rsyslog away(QStringLiteral("tcp"));
        const bool hasKafka = checkKafkaClient({}).has_value();
        const QString nowhere = QStringLiteral("127.0.0.1:") + away.port();
        MonitoredNode node(TestPki::nodeArguments(m_pki.node(QStringLiteral("n1"))).join(u' ') +
                           QStringLiteral(" --syslog tcp://") + nowhere +
                           (hasKafka ? QStringLiteral(" --log kafka:%1/writes").arg(nowhere) : QString()));
        MonitoredNode seeker(QStringLiteral("--discover static:") + nowhere);
        QVERIFY(seeker.process.waitForLog(QStringLiteral("waits for")));
        QVERIFY2(node.process.waitUntilServing(), qPrintable(node.process.log()));
        const TlsFiles root = m_pki.user(QStringLiteral("root"));
        QProcess curl;
        curl.start(QStringLiteral("curl"),
                   QStringLiteral("-sf --noproxy * --cacert %1 --cert %2 --key %3 https://%4/metrics")
                       .arg(root.authority, root.certificate, root.key,
                            node.process.listening(QStringLiteral("http")))
                       .split(u' '));
        QVERIFY(curl.waitForFinished(patienceMs));
        const QByteArray text = curl.readAllStandardOutput();
        QCOMPARE(objectionsOfPromtool("check metrics", {}, text), "");
        curl.start(QStringLiteral("curl"), QStringLiteral("-sf --noproxy * http://%1/metrics")
                                               .arg(seeker.process.listening(QStringLiteral("http")))
                                               .split(u' '));
        QVERIFY(curl.waitForFinished(patienceMs));
        const QSet<QString> served =
            allMatches(R"(^(?:# TYPE )?(ringmaster_\w+))", text + curl.readAllStandardOutput());
        for (const char* file : {"alerts.yml", "grafana.json"}) {
            QSet<QString> named = allMatches(R"((ringmaster_\w+))", contentOf(monitoringFile(file)));
            if (!hasKafka)
                named.remove(QStringLiteral("ringmaster_kafka_up"));
            QVERIFY(!named.isEmpty());
            QCOMPARE(missingFrom(served, named), QString());
        }
    }

    void carbonGetsTheMetricsAlsoFromBeforeItsStart()
    {
        Carbon carbon;
        MonitoredNode node(QStringLiteral("--cluster shop.eu --graphite-interval 1s --graphite localhost:") +
                           carbon.port());
        QVERIFY2(node.process.waitUntilServing(), qPrintable(node.process.log()));
        QVERIFY(node.process.waitForLog(QStringLiteral("cannot deliver to graphite")));
        QCOMPARE(node.metric("outbox_up{outbox=\"graphite\"}"), 0.0);
        QVERIFY(!node.ask("PUT", "/api/v1/kv/k", "v").isEmpty());
        const qint64 startedAt = QDateTime::currentSecsSinceEpoch();
        carbon.start();

        const QString prefix = QStringLiteral("ringmaster.shop_eu.n1.");
        QTRY_VERIFY2(carbon.has(prefix + QLatin1String("http_answers_total.PUT.api_v1_kv_key")),
                     carbon.output());
        QMap<qint64, double> puts;
        QVERIFY(QTest::qWaitFor(
            [&] {
                puts = carbon.valuesOf(prefix + QLatin1String("requests_total.put"));
                return !puts.isEmpty() && puts.last() == 1;
            },
            patienceMs));
        QVERIFY(puts.firstKey() <= startedAt);
        QCOMPARE(puts.first(), 0.0);
        QVERIFY(node.process.waitForLog(QStringLiteral("again; 0 lines were dropped")));
        QVERIFY(node.stop());
        QVERIFY(!carbon.output().contains("invalid line"));
    }

    void rsyslogGetsTheWholeLogAlsoFromBeforeItsStart_data()
    {
        QTest::addColumn<QString>("protocol");
        for (const char* protocol : {"udp", "tcp", "tls"})
            QTest::newRow(protocol) << QString::fromLatin1(protocol);
    }
    void rsyslogGetsTheWholeLogAlsoFromBeforeItsStart()
    {
        QFETCH(QString, protocol);
        Rsyslog rsyslog(protocol, m_server);
        QString options = QStringLiteral("--syslog %1://127.0.0.1:%2").arg(protocol, rsyslog.port());
        if (protocol == u"tls")
            options += QStringLiteral(" --syslog-ca ") + m_server.authority;
        MonitoredNode node(options);
        QVERIFY2(node.process.waitUntilServing(), qPrintable(node.process.log()));
        QVERIFY(node.process.waitForLog(QStringLiteral("cannot deliver to syslog")));
        QVERIFY(node.metric("outbox_queued{outbox=\"syslog\"}") >= 2);
        rsyslog.start();
        QTRY_VERIFY2(!rsyslog.message("outbox-up").isEmpty(), rsyslog.output());
        QVERIFY(node.stop());
        QTRY_VERIFY(!rsyslog.message("stopped").isEmpty());

        const QJsonObject listening = rsyslog.message("listening");
        QCOMPARE(listening[u"app-name"].toString(), u"ringnode");
        QCOMPARE(listening[u"pri"].toString(), u"30");
        QCOMPARE(structuredData(listening, "ringmaster@32473")[u"http"].toString(),
                 node.process.listening(QStringLiteral("http")));
        const auto numbersOfLines = [&rsyslog] {
            QSet<QString> numbers;
            for (const QJsonObject& message : rsyslog.messages())
                numbers.insert(structuredData(message, "meta")[u"sequenceid"].toString());
            return numbers.size();
        };
        QTRY_COMPARE(numbersOfLines(), node.process.log().count(u'\n'));
    }

    void aSyslogServerThatIsNotVerifiedGetsNothing_data()
    {
        QTest::addColumn<QByteArray>("host");
        QTest::addColumn<bool>("isAuthorityTrusted");
        QTest::addColumn<QString>("reason");
        QTest::newRow("another authority")
            << QByteArray("127.0.0.1") << false << QStringLiteral("certificate");
        QTest::newRow("another host")
            << QByteArray("127.0.0.2") << true << QStringLiteral("name did not match");
    }
    void aSyslogServerThatIsNotVerifiedGetsNothing()
    {
        QFETCH(QByteArray, host);
        QFETCH(bool, isAuthorityTrusted);
        QFETCH(QString, reason);
        const TestPki other;
        Rsyslog rsyslog(QStringLiteral("tls"), m_server, host);
        rsyslog.start();
        MonitoredNode node(QStringLiteral("--syslog tls://%1:%2 --syslog-ca %3")
                               .arg(QString::fromLatin1(host), rsyslog.port(),
                                    (isAuthorityTrusted ? m_pki : other).authorityFile()));
        QVERIFY2(node.process.waitForLog(reason), qPrintable(node.process.log()));
        QVERIFY(node.process.waitUntilServing());
        QCOMPARE(node.metric("outbox_sent_total{outbox=\"syslog\"}"), 0.0);
        QVERIFY(node.stop());
        QVERIFY(rsyslog.messages().isEmpty());
    }

private:
    const TestPki m_pki;
    const TlsFiles m_server = m_pki.node(QStringLiteral("logs")); // for 127.0.0.1
};

QTEST_GUILESS_MAIN(MonitoringTest)
#include "monitoring_test.moc"
