// SPDX-License-Identifier: GPL-3.0-or-later
// "ringctl status" on real nodes with cut links.
#include "tests/cluster/chaos_cluster.h"
#include "tests/support/patience.h"

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

QJsonObject cutsTo(const QStringList& peers)
{
    QJsonArray links;
    for (const QString& peer : peers)
        links.append(QJsonObject{{u"peer"_s, peer}, {u"cut"_s, u"both"_s}});
    return {{u"clear"_s, true}, {u"links"_s, links}};
}

} // namespace

class RingctlSplitTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { QVERIFY(m_cluster.start()); }

    void eachNodeTellsOfOneCutLink()
    {
        QVERIFY(m_cluster.inject(0, cutsTo({u"n2"_s})));
        for (int i = 0; i < m_cluster.size(); ++i)
            QTRY_VERIFY_WITH_TIMEOUT(says(i, "All 3 nodes run, but the link between n1 and n2 is cut."),
                                     patienceMs);
        QCOMPARE(m_cluster.ctl({u"status"_s}).exitCode, 0);
    }

    void eachNodeTellsOfASplit()
    {
        QVERIFY(m_cluster.inject(0, cutsTo({u"n2"_s, u"n3"_s})));
        for (int i = 0; i < m_cluster.size(); ++i)
            QTRY_VERIFY_WITH_TIMEOUT(
                says(i,
                     "All 3 nodes run, but the network is split: n1 cannot reach n2 and n3. Through n2 and "
                     "n3, every key can be read and written. Through n1, no key can be read or written."),
                patienceMs);
    }

    void theExitCodeAndReachableAreThoseOfTheAskedNode()
    {
        QVERIFY(m_cluster.inject(0, cutsTo({u"n2"_s, u"n3"_s})));
        QTRY_VERIFY_WITH_TIMEOUT(says(0, "split"), patienceMs);
        QTRY_COMPARE_WITH_TIMEOUT(m_cluster.ctl({u"status"_s}, 0).exitCode, 4, patienceMs);
        QTRY_COMPARE_WITH_TIMEOUT(m_cluster.ctl({u"status"_s}, 1).exitCode, 0, patienceMs);
        const QJsonObject report =
            QJsonDocument::fromJson(m_cluster.ctl({u"status"_s, u"--json"_s}).output).object();
        const QJsonValue n2 = report["members"_L1][1];
        QCOMPARE(n2["reachable"_L1], QJsonValue(false));
        QCOMPARE(n2["running"_L1], QJsonValue(true));
        QCOMPARE(report["members"_L1][0]["cannot_reach"_L1].toArray(), QJsonArray({u"n2"_s, u"n3"_s}));
        QCOMPARE(report["sides"_L1][0]["members"_L1].toArray(), QJsonArray({u"n2"_s, u"n3"_s}));
        QCOMPARE(report["sides"_L1][1]["unwritable_slots"_L1].toInt(), slotCount);
    }

    void aHealedClusterHasOneSide()
    {
        QVERIFY(m_cluster.inject(0, cutsTo({u"n2"_s, u"n3"_s})));
        QTRY_VERIFY_WITH_TIMEOUT(says(0, "split"), patienceMs);
        QVERIFY(m_cluster.inject(0, cutsTo({})));
        QTRY_VERIFY_WITH_TIMEOUT(says(0, "3 of 3 nodes up."), patienceMs);
    }

private:
    bool says(int node, const char* sentence) const
    {
        return m_cluster.ctl({u"status"_s}, node).output.contains(sentence);
    }

    ChaosCluster m_cluster{3};
};

QTEST_GUILESS_MAIN(RingctlSplitTest)
#include "ringctl_split_test.moc"
