// SPDX-License-Identifier: GPL-3.0-or-later
// Which requests the loss of one more node would stop.
#include "nodecore/admin/rolling/quorum_warning.h"

#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

// One token for each node; N=3, R=2, W=2.
ClusterSnapshot ringOf(int nodes, const QStringList& down = {})
{
    ClusterSnapshot snapshot;
    snapshot.connected = true;
    snapshot.replicas = 3;
    snapshot.readQuorum = snapshot.writeQuorum = 2;
    for (int index = 0; index < nodes; ++index) {
        MemberSnapshot& member = snapshot.members.emplaceBack();
        member.name = u"n%1"_s.arg(index + 1);
        member.state = MemberState::Ready;
        member.reachable = !down.contains(member.name);
        snapshot.tokens.append({Slot{static_cast<quint16>(index * slotCount / nodes)}, index});
    }
    return snapshot;
}

} // namespace

class QuorumWarningTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aNodeThatCanBeSparedCostsNothing()
    {
        QCOMPARE(quorumWarning(ringOf(3), u"n2"_s), QString());
        QCOMPARE(quorumWarning(ringOf(5, {u"n3"_s}), u"n2"_s), QString()); // fallbacks stand in
    }

    void theSecondOfThreeEndsReadsAndWrites()
    {
        const QString expected =
            u"Without n2 the cluster loses a quorum. Reads fail for all keys. Writes fail for all keys."_s;
        QCOMPARE(quorumWarning(ringOf(3, {u"n3"_s}), u"n2"_s), expected);
        QCOMPARE(quorumWarning(ringOf(3), u"n2"_s, {u"n3"_s}), expected);
    }

    void whatFailsAlreadyIsNoNews()
    {
        QCOMPARE(quorumWarning(ringOf(3, {u"n2"_s, u"n3"_s}), u"n2"_s), QString());
        QCOMPARE(quorumWarning(ClusterSnapshot(), u"n2"_s), QString());
    }

    void strictKeysHaveNoFallbacks()
    {
        ClusterSnapshot snapshot = ringOf(5, {u"n3"_s});
        snapshot.strict = *StrictPrefixes::from({"lock/"});
        QCOMPARE(quorumWarning(snapshot, u"n2"_s),
                 u"Without n2 the cluster loses a quorum. Requests fail for 40 % of the strict keys."_s);
    }

    void rangesNeedEveryPartOfTheRing()
    {
        ClusterSnapshot snapshot = ringOf(5, {u"n3"_s});
        snapshot.indexed = {"order/"};
        QVERIFY(quorumWarning(snapshot, u"n2"_s).contains(u"Ranges fail, because they cannot see 40 %"_s));
    }
};

QTEST_GUILESS_MAIN(QuorumWarningTest)
#include "quorum_warning_test.moc"
