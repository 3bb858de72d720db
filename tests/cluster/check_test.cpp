// SPDX-License-Identifier: GPL-3.0-or-later
// The live checker and the staleness forecast on real processes.
#include "nodecore/client/survey/live_survey.h"
#include "nodecore/lab/check/live_checker.h"
#include "tests/cluster/cut_cluster.h"
#include "tests/cluster/mutant_node.h"
#include "tests/support/patience.h"

#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;
using check::LiveChecker;

namespace {

bool becomesWhole(ChaosCluster& cluster)
{
    return QTest::qWaitFor([&] { return unreachableMembers(cluster).isEmpty(); }, patienceMs);
}

QJsonObject jsonOf(const RingctlResult& result)
{
    return QJsonDocument::fromJson(result.output).object();
}

QString toldBy(const LiveChecker& checker)
{
    if (!checker.witness())
        return u"no progress"_s;
    QStringList lines{checker.witness()->objection};
    for (const check::Step& step : checker.witness()->steps)
        lines += describe(step);
    return lines.join(u'\n');
}

// Waits until the checker has judged more operations. Returns false at a violation.
bool staysGreen(const LiveChecker& checker, int operations)
{
    const qint64 goal = checker.counts().operations + operations;
    return QTest::qWaitFor([&] { return checker.witness() || checker.counts().operations >= goal; },
                           patienceMs) &&
           !checker.witness();
}

// Waits until the given keys are the only ones: a deleted key is listed until all its replicas know.
bool endsWithKeys(const ChaosCluster& cluster, const QByteArray& keys)
{
    return QTest::qWaitFor([&] { return cluster.ctl({u"keys"_s}).output == keys; }, patienceMs);
}

} // namespace

class ClusterCheckTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void cleanupTestCase() { m_cluster.reset(); }

    void aHealthyClusterPassesAndKeepsOnlyItsOwnKeys();
    void badOptionsAreRefused();
    void predictedStalenessIsMeasured_data();
    void predictedStalenessIsMeasured();
    void oneMutantNodeIsCaught_data();
    void oneMutantNodeIsCaught();
    void killsAndCutsRaiseNoAlarm();

private:
    std::unique_ptr<ChaosCluster> m_cluster;
};

void ClusterCheckTest::initTestCase()
{
    m_cluster = std::make_unique<ChaosCluster>(3, QStringList(), mutantProgram());
    QVERIFY(m_cluster->start());
    QVERIFY(becomesWhole(*m_cluster));
    QCOMPARE(m_cluster->ctl({u"put"_s, u"cart"_s, u"milk"_s}).exitCode, 0);
}

void ClusterCheckTest::aHealthyClusterPassesAndKeepsOnlyItsOwnKeys()
{
    const RingctlResult result = m_cluster->ctl({u"check"_s, u"--seconds"_s, u"1"_s, u"--json"_s});
    QVERIFY2(result.exitCode == 0, result.output + result.errors);
    const QJsonObject report = jsonOf(result);
    QCOMPARE(report["verdict"_L1].toString(), u"kept"_s);
    QCOMPARE(report["checked"_L1].toObject().size(), 4);
    QVERIFY(!report["keys_may_be_left"_L1].toBool());
    QVERIFY(endsWithKeys(*m_cluster, "cart\n"));
}

void ClusterCheckTest::badOptionsAreRefused()
{
    for (const QString& line : {u"check --seconds 0"_s, u"check --rate x"_s, u"staleness -r 4"_s,
                                u"staleness --after-ms -1"_s, u"staleness --trials 99999"_s})
        QVERIFY2(m_cluster->ctl(line.split(u' ')).exitCode == 2, qPrintable(line));
}

// Messages between n1 and n2 take 20 ms, those from and to n3 take 120 ms.
void ClusterCheckTest::predictedStalenessIsMeasured_data()
{
    QTest::addColumn<QString>("setting");
    QTest::addColumn<double>("tolerance");
    // The tolerance is three times the largest standard error of 72 trials.
    QTest::newRow("at once") << u"-r 1 -w 1 --after-ms 0 --trials 72"_s << 0.18;
    QTest::newRow("W=2") << u"-r 1 -w 2 --after-ms 20 --trials 72"_s << 0.18;
    QTest::newRow("R+W>N") << u"-r 2 -w 2 --after-ms 0 --trials 18"_s << 0.0;
}

void ClusterCheckTest::predictedStalenessIsMeasured()
{
    QFETCH(QString, setting);
    QFETCH(double, tolerance);
    for (int from = 0; from < 3; ++from) {
        QJsonArray links;
        for (const int to : {(from + 1) % 3, (from + 2) % 3})
            links.append(QJsonObject{{u"peer"_s, m_cluster->name(to)},
                                     {u"delay_ms"_s, from == 2 || to == 2 ? 120 : 20}});
        QVERIFY(m_cluster->inject(from, {{u"links"_s, links}}));
    }
    const RingctlResult result = m_cluster->ctl((u"staleness --json "_s + setting).split(u' '));
    for (int node = 0; node < 3; ++node)
        QVERIFY(m_cluster->inject(node, {{u"clear"_s, true}}));
    QVERIFY2(result.exitCode == 0, result.output + result.errors);
    const double predicted = jsonOf(result)["predicted"_L1].toDouble(-1);
    const double measured = jsonOf(result)["measured"_L1].toDouble(-2);
    qInfo("predicted %.3f, measured %.3f", predicted, measured);
    QVERIFY(std::abs(predicted - measured) <= tolerance);
    QCOMPARE(measured == 1, tolerance == 0); // the delays do cause stale reads, unless R + W > N
    QVERIFY(endsWithKeys(*m_cluster, "cart\n"));
}

void ClusterCheckTest::oneMutantNodeIsCaught_data()
{
    QTest::addColumn<QByteArray>("mutant");
    for (const char* name : {"SkipContextOnWrite", "MergeForgetsOwn", "SkipContextOnDelete"})
        QTest::newRow(name) << QByteArray(name);
}

void ClusterCheckTest::oneMutantNodeIsCaught()
{
    QFETCH(QByteArray, mutant);
    const MutantChoice choice(mutant);
    NodeProcess* node = m_cluster->node(1);
    const qint64 before = node->pid();
    node->restart();
    QTRY_VERIFY_WITH_TIMEOUT(node->pid() != before && node->state() == ProcessState::Serving, patienceMs);
    const RingctlResult result = m_cluster->ctl(u"check --seconds 100 --rate 1000 --json"_s.split(u' '));
    QVERIFY2(result.exitCode == 1, result.output + result.errors);
    const QJsonObject violation = jsonOf(result)["violation"_L1].toObject();
    const qsizetype steps = violation["steps"_L1].toArray().size();
    qInfo("%d steps after %d operations: %s", int(steps), jsonOf(result)["operations"_L1].toInt(),
          qPrintable(violation["objection"_L1].toString()));
    QVERIFY(steps >= 2 && steps <= 8);
}

void ClusterCheckTest::killsAndCutsRaiseNoAlarm()
{
    m_cluster.reset();
    CutCluster cluster(4);
    QCOMPARE(cluster.begin(0), QString());
    LiveSurvey view({cluster.url(0)});
    view.start();
    QTRY_COMPARE_WITH_TIMEOUT(check::ringMembers(view.snapshot()).size(), 4, patienceMs);
    LiveChecker checker(view.snapshot(), 400);
    connect(&view, &LiveSurvey::changed, &checker, &LiveChecker::follow);
    QVERIFY2(staysGreen(checker, 100), qPrintable(toldBy(checker)));

    cluster.node(3)->kill();
    QVERIFY2(staysGreen(checker, 300), qPrintable(toldBy(checker)));
    QTRY_COMPARE_WITH_TIMEOUT(cluster.node(3)->state(), ProcessState::Died, patienceMs);
    cluster.node(3)->start();
    QVERIFY(becomesWhole(cluster));

    QVERIFY(cluster.cut({0, 1}, {2, 3}));
    QVERIFY2(staysGreen(checker, 400), qPrintable(toldBy(checker)));
    QVERIFY(cluster.heal());
    QVERIFY(becomesWhole(cluster));
    QVERIFY2(staysGreen(checker, 200), qPrintable(toldBy(checker)));

    checker.stop();
    QTRY_COMPARE_WITH_TIMEOUT(checker.state(), LiveChecker::State::Finished, patienceMs);
    QVERIFY2(!checker.witness(), qPrintable(toldBy(checker)));
    const check::Counts& counts = checker.counts();
    qInfo("%lld operations, %lld failed; %lld keys verified, %lld not", counts.operations, counts.failed,
          counts.verifiedKeys, counts.unverifiedKeys);
    QVERIFY(counts.failed > 0);
    for (const check::Promise promise : check::allPromises)
        QCOMPARE(counts.of(promise) > 0, kindOf(promise) == check::KeyKind::Ordinary);
}

QTEST_GUILESS_MAIN(ClusterCheckTest)
#include "check_test.moc"
