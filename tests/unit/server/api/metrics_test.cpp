// SPDX-License-Identifier: GPL-3.0-or-later
// The figures of a node: in /api/v1/stats and in /metrics the same ones, and the latter as Prometheus reads
// it.
#include "nodecore/server/api/metrics.h"
#include "tests/support/hosted_node.h"
#include "tests/support/http_node_fixture.h"

#include <QHash>
#include <QRegularExpression>
#include <QSet>
#include <QtTest>

using namespace ringmaster;

class MetricsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void everyFigureHasANameOfItsOwnAndIsExplained();
    void theTextIsWhatPrometheusReads();
    void bothRenderingsSayTheSame();
};

namespace {

// Sample → value; fails the test at a line that is none of the format's.
QHash<QByteArray, double> samplesIn(const QByteArray& text)
{
    static const QRegularExpression sample(
        QStringLiteral("^([a-z_]+)(\\{[a-z]+=\"[^\"\\\\]*\"(,[a-z]+=\"[^\"\\\\]*\")*\\})? (\\S+)$"));
    QHash<QByteArray, double> samples;
    QSet<QString> declared;
    QString family;
    for (const QByteArray& line : text.split('\n')) {
        const QStringList words = QString::fromUtf8(line).split(QLatin1Char(' '));
        if (line.startsWith("# HELP ")) {
            family = words.at(2);
            if (declared.contains(family) || words.size() < 4)
                return {};
            declared.insert(family);
        } else if (!line.startsWith("# TYPE ") && !line.isEmpty()) {
            const auto match = sample.match(QString::fromUtf8(line));
            bool isNumber = false;
            const double value = match.captured(4).toDouble(&isNumber);
            const QByteArray name = line.left(line.lastIndexOf(' '));
            if (!match.captured(1).startsWith(family) || !isNumber || samples.contains(name)) {
                qWarning("%s", line.constData());
                return {};
            }
            samples.insert(name, value);
        }
    }
    return text.endsWith('\n') ? samples : QHash<QByteArray, double>();
}

} // namespace

void MetricsTest::everyFigureHasANameOfItsOwnAndIsExplained()
{
    QSet<QByteArray> fields;
    QSet<QByteArray> samples;
    QSet<QByteArray> families;
    QByteArray last;
    for (const Metric& metric : metrics()) {
        const QByteArray name = metric.name.toByteArray();
        const QByteArray field = metric.section.toByteArray() + '.' + metric.field.toByteArray();
        QVERIFY2(!fields.contains(field), field);
        fields.insert(field);
        QVERIFY2(!samples.contains(name + metric.label.toByteArray()), name);
        samples.insert(name + metric.label.toByteArray());
        QCOMPARE(name.endsWith("_total"), metric.kind == Metric::Kind::Counter);
        if (name != last) {
            QVERIFY2(!families.contains(name), name); // those of one name stand together
            QVERIFY2(metric.help.endsWith('.'), name);
        }
        families.insert(name);
        last = name;
    }
}

void MetricsTest::theTextIsWhatPrometheusReads()
{
    HostedNode n1(QStringLiteral("n1"), {}, [](NodeHostOptions& options, MemoryStore&) {
        options.node.replicas = options.node.readQuorum = options.node.writeQuorum = 1;
    });
    HostedNode n2(QStringLiteral("n2"), {n1.host->peerAddress()}, [](NodeHostOptions& options, MemoryStore&) {
        options.node.replicas = options.node.readQuorum = options.node.writeQuorum = 1;
    });
    QTRY_VERIFY(n1.node().status().isServing() && n2.node().status().isServing());
    HttpApiClient client(n1.httpPort());
    client.ask("PUT", "/api/v1/kv/k", "v");
    QCOMPARE(client.last.status, 200);
    client.ask("GET", "/metrics");
    QCOMPARE(client.last.status, 200);
    QVERIFY(client.last.has("Content-Type: text/plain; version=0.0.4; charset=utf-8"));
    const QHash<QByteArray, double> samples = samplesIn(client.last.body);
    QVERIFY(samples.size() > 50);
    QCOMPARE(samples.value("ringmaster_requests_total{operation=\"put\"}"), 1.0);
    QCOMPARE(samples.value("ringmaster_peer_reachable{peer=\"n2\"}"), 1.0);
    QCOMPARE(samples.value("ringmaster_serving"), 1.0);
    QCOMPARE(samples.value("ringmaster_request_duration_seconds_count{operation=\"put\",outcome=\"ok\"}"),
             1.0);
    QCOMPARE(samples.value("ringmaster_request_failures_total{error=\"quorum_not_met\"}", -1), 0.0);
    QCOMPARE(samples.value("ringmaster_members"), 2.0);
    QVERIFY(samples.value("ringmaster_ring_changes_total") > 0);
    QCOMPARE(
        samples.value(
            "ringmaster_request_duration_seconds_bucket{operation=\"put\",outcome=\"ok\",le=\"8.388608\"}"),
        1.0);
    QCOMPARE(samples.value("ringmaster_http_answers_total{method=\"PUT\",path=\"/api/v1/kv/{key}\"}"), 1.0);
    QCOMPARE(samples.value("ringmaster_http_failures_total{method=\"PUT\",path=\"/api/v1/kv/{key}\"}"), 0.0);
}

void MetricsTest::bothRenderingsSayTheSame()
{
    HostedNode n1(QStringLiteral("n1"), {}, [](NodeHostOptions& options, MemoryStore&) {
        options.node.replicas = options.node.readQuorum = options.node.writeQuorum = 1;
    });
    QTRY_VERIFY(n1.node().status().isServing());
    HttpApiClient client(n1.httpPort());
    for (int k = 0; k < 5; ++k)
        client.ask("PUT", "/api/v1/kv/k" + QByteArray::number(k), "v");
    const QJsonObject stats = client.get("/api/v1/stats");
    client.ask("GET", "/metrics");
    const QHash<QByteArray, double> samples = samplesIn(client.last.body);
    for (const Metric& metric : metrics()) {
        QJsonObject section = stats;
        if (!metric.section.isEmpty()) {
            for (const QByteArray& name : metric.section.toByteArray().split('.'))
                section = section.value(QString::fromUtf8(name)).toObject();
        }
        const QJsonValue field = section.value(QString::fromUtf8(metric.field.toByteArray()));
        QVERIFY2(field.isDouble(), metric.field.toByteArray());
        const QByteArray label =
            metric.label.isEmpty() ? QByteArray() : '{' + metric.label.toByteArray() + '}';
        const QByteArray name = "ringmaster_" + metric.name.toByteArray() + label;
        QVERIFY2(samples.contains(name), name);
        if (metric.section == "requests" || metric.field == "keys")
            QCOMPARE(samples.value(name), field.toDouble());
    }
    QCOMPARE(samples.value("ringmaster_keys"), 5.0);
}

QTEST_GUILESS_MAIN(MetricsTest)
#include "metrics_test.moc"
