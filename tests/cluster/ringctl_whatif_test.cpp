// SPDX-License-Identifier: GPL-3.0-or-later
// What "ringctl cluster whatif" predicts, beside what happens when the nodes are then killed.
#include "tests/cluster/chaos_cluster.h"
#include "tests/support/patience.h"

using namespace ringmaster;
using namespace Qt::StringLiterals;

class RingctlWhatifTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void cleanupTestCase() { m_cluster.reset(); }
    void anUnknownNodeIsNamed();
    void textShowsTheSettingsBesideEachOther();
    void aLossHappensAsPredicted();

private:
    QString availability() const
    {
        return m_cluster->json(0, u"/api/v1/members"_s).value(u"availability"_s).toString();
    }

    std::unique_ptr<ChaosCluster> m_cluster;
};

void RingctlWhatifTest::initTestCase()
{
    m_cluster = std::make_unique<ChaosCluster>(4);
    QVERIFY(m_cluster->start());
}

void RingctlWhatifTest::anUnknownNodeIsNamed()
{
    const RingctlResult result = m_cluster->ctl({u"cluster"_s, u"whatif"_s, u"--lose"_s, u"n2,n9"_s});
    QCOMPARE(result.exitCode, 3);
    QVERIFY2(result.errors.contains("There is no member n9."), result.errors.constData());
}

void RingctlWhatifTest::textShowsTheSettingsBesideEachOther()
{
    const RingctlResult result = m_cluster->ctl({u"cluster"_s, u"whatif"_s, u"--lose"_s, u"n2, n3, n4"_s});
    QCOMPARE(result.exitCode, 0);
    QVERIFY2(result.output.startsWith("1 of 4 nodes up. No key can be read or written"),
             result.output.constData());
    for (const char* settings : {"N=3, R=2, W=2       0 %", "N=4, R=3, W=3       0 %", "N=3, R=1, W=2"})
        QVERIFY2(result.output.contains(settings), result.output.constData());
}

void RingctlWhatifTest::aLossHappensAsPredicted()
{
    const RingctlResult result =
        m_cluster->ctl({u"cluster"_s, u"whatif"_s, u"--lose"_s, u"n2,n3"_s, u"--json"_s});
    QCOMPARE(result.exitCode, 0);
    const QJsonObject forecast = QJsonDocument::fromJson(result.output).object();
    const QString predicted = forecast.value(u"availability"_s).toString();
    QVERIFY2(predicted.startsWith(u"2 of 4 nodes up."_s), qPrintable(predicted));
    QVERIFY(availability().startsWith(u"4 of 4 nodes up."_s)); // nothing was changed
    for (const int lost : {1, 2})
        QVERIFY(m_cluster->kill(lost));
    QTRY_COMPARE_WITH_TIMEOUT(availability(), predicted, patienceMs);
}

QTEST_GUILESS_MAIN(RingctlWhatifTest)
#include "ringctl_whatif_test.moc"
