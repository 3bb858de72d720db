// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/ui/sample_cluster.h"
#include "ui/session/cluster_source.h"
#include "ui/session/remedy.h"
#include "ui/theme/palette.h"
#include "ui/widgets/nodes/node_list_model.h"

#include <QAbstractItemModelTester>
#include <QSignalSpy>
#include <QTest>

using namespace ringmaster;

class NodeRowsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void rowsSayStateAndLoad();
    void aProcessThatEndedIsDownBeforeTheClusterKnows();
    void aNodeThatIsStartingHasARowBeforeItIsAMember();
    void aNodeOffTheRingHasItsRemedy_data();
    void aNodeOffTheRingHasItsRemedy();
    void aNodeIsRefilledOnlyFromCompleteReplicas();
    void namesAreInOrderOfTheirNumbers();
    void anUpdateTellsOnlyWhatDiffers();
    void twelveNodesHaveTwelveHues();
    void whatANodeSaysOfItselfIsShown();
    void aRowSaysWhoseViewItIsAndWhatIsOwed();
    void aNodeThatIsCutOffCanStillBeStopped();
    void aSmallSideIsUpAndIsNotOfferedForRemoval();
    void aNodeThatAnswersIsUpAlthoughItsOldProcessHasEnded();
    void aNodeKeepsItsHueWhenOthersComeAndGo();
    void oneNodeMoreThanThereAreHuesSharesOne();
};

namespace {

QString printed(const QList<NodeRow>& rows)
{
    QStringList lines;
    for (const NodeRow& row : rows)
        lines.append(QStringLiteral("%1 | %2 | %3 | %4 | hue %5")
                         .arg(row.name, stateWords(row), row.address, loadWords(row))
                         .arg(row.hue));
    return lines.join(QLatin1Char('\n')).replace(QChar(0x202f), QLatin1Char(' '));
}

QString printed(const NodeListModel& model)
{
    QStringList lines;
    for (int row = 0; row < model.rowCount(); ++row)
        lines.append(model.index(row).data(Qt::AccessibleTextRole).toString());
    return lines.join(QLatin1Char('\n')).replace(QChar(0x202f), QLatin1Char(' '));
}

NodeHues huesOf(const QStringList& names)
{
    NodeHues hues;
    hues.assignHues(names);
    return hues;
}

ProcessStatus process(int number, ProcessState state, qint64 sinceMs = 0)
{
    ProcessStatus facts;
    facts.node = QStringLiteral("n%1").arg(number);
    facts.state = state;
    facts.sinceMs = sinceMs;
    facts.httpAddress = QStringLiteral("127.0.0.1:%1").arg(8100 + number);
    return facts;
}

const QStringList names{QStringLiteral("n1"), QStringLiteral("n2"), QStringLiteral("n3")};

} // namespace

void NodeRowsTest::rowsSayStateAndLoad()
{
    ClusterSnapshot s = sample::snapshot();
    s.members[1].state = MemberState::Pending;
    s.members[2].reachable = false;
    s.members[2].unreachableMs = 11500;
    QCOMPARE(printed(nodeRows(s, {}, huesOf(names), 1000)),
             QStringLiteral("n1 | Up | 127.0.0.1:8101 | 4 121 keys · 100/s | hue 0\n"
                            "n2 | Joining | 127.0.0.1:8102 | 4 122 keys · 200/s | hue 1\n"
                            "n3 | Down 12 s | 127.0.0.1:8103 | 4 123 keys | hue 2"));
}

void NodeRowsTest::aProcessThatEndedIsDownBeforeTheClusterKnows()
{
    const QList<ProcessStatus> processes{process(1, ProcessState::Serving),
                                         process(2, ProcessState::Died, 3000),
                                         process(3, ProcessState::Stopped, 500)};
    const ClusterSnapshot s = withProcesses(sample::snapshot(), processes);
    QVERIFY(s.members.at(0).reachable);
    QVERIFY(!s.members.at(1).reachable);
    QVERIFY(!s.members.at(2).reachable);
    QCOMPARE(printed(nodeRows(s, processes, huesOf(names))),
             QStringLiteral("n1 | Up | 127.0.0.1:8101 | 4 121 keys · 100/s | hue 0\n"
                            "n2 | Down 3 s | 127.0.0.1:8102 | 4 122 keys | hue 1\n"
                            "n3 | Stopped | 127.0.0.1:8103 | 4 123 keys | hue 2"));
}

void NodeRowsTest::aNodeThatIsStartingHasARowBeforeItIsAMember()
{
    const QList<ProcessStatus> processes{process(1, ProcessState::Starting)};
    const QList<NodeRow> rows = nodeRows(ClusterSnapshot(), processes, huesOf(names));
    QCOMPARE(printed(rows), QStringLiteral("n1 | Starting | 127.0.0.1:8101 |  | hue 0"));
    QVERIFY(canStop(rows.first()));
    QVERIFY(!canStart(rows.first()));
}

void NodeRowsTest::aNodeOffTheRingHasItsRemedy_data()
{
    using State = ProcessState;
    QTest::addColumn<MemberState>("membership");
    QTest::addColumn<State>("processState");
    QTest::addColumn<QString>("said");
    QTest::addColumn<NodeRemedy>("remedy");
    QTest::addColumn<bool>("isFormer");
    QTest::newRow("standby") << MemberState::Standby << State::Starting << QStringLiteral("Standby")
                             << NodeRemedy::Join << false;
    QTest::newRow("left") << MemberState::Left << State::Starting << QStringLiteral("Has left")
                          << NodeRemedy::Join << true;
    QTest::newRow("left and stopped")
        << MemberState::Left << State::Stopped << QStringLiteral("Stopped") << NodeRemedy::None << true;
    QTest::newRow("removed, and unaware of it")
        << MemberState::Removed << State::Died << QStringLiteral("Removed") << NodeRemedy::None << true;
}

void NodeRowsTest::aNodeOffTheRingHasItsRemedy()
{
    QFETCH(MemberState, membership);
    QFETCH(ProcessState, processState);
    ClusterSnapshot snapshot = sample::snapshot();
    snapshot.members[2].state = membership;
    const QList<ProcessStatus> processes{process(3, processState)};
    const NodeRow row = nodeRows(withProcesses(snapshot, processes), processes, huesOf(names)).last();
    QTEST(stateWords(row), "said");
    QTEST(remedyFor(row), "remedy");
    QTEST(row.isFormer, "isFormer");
    QVERIFY(adviceWords(row).startsWith(QStringLiteral("n3 ")));
}

void NodeRowsTest::aNodeIsRefilledOnlyFromCompleteReplicas()
{
    ClusterSnapshot snapshot = sample::snapshot();
    const auto canRefillThird = [&] {
        return canBeRefilled(clusterFacts(snapshot, {}, huesOf(names)), QStringLiteral("n3"));
    };
    snapshot.members[0].reachable = false;
    QVERIFY(canRefillThird());
    snapshot.members[1].isBeingFilled = true;
    QVERIFY(!canRefillThird());
    snapshot = sample::snapshot();
    snapshot.replicas = 1;
    QVERIFY(!canRefillThird());
}

void NodeRowsTest::namesAreInOrderOfTheirNumbers()
{
    const QList<NodeRow> rows = nodeRows(sample::snapshot(11, 4), {}, NodeHues());
    QCOMPARE(rows.at(1).name, QStringLiteral("n2"));
    QCOMPARE(rows.at(10).name, QStringLiteral("n11"));
}

void NodeRowsTest::anUpdateTellsOnlyWhatDiffers()
{
    NodeListModel model;
    const QAbstractItemModelTester tester(&model);
    ClusterSnapshot s = sample::snapshot();
    const NodeHues hues = huesOf(names);
    model.setRows(nodeRows(s, {}, hues));
    QSignalSpy changed(&model, &QAbstractItemModel::dataChanged);
    QSignalSpy reset(&model, &QAbstractItemModel::modelReset);
    model.setRows(nodeRows(s, {}, hues));
    QCOMPARE(changed.count(), 0);
    s.members[1].keys = 7;
    model.setRows(nodeRows(s, {}, hues));
    QCOMPARE(changed.count(), 1);
    s.members.removeAt(0);
    s.members.append(sample::member(4));
    model.setRows(nodeRows(s, {}, hues));
    QCOMPARE(reset.count(), 0);
    QCOMPARE(printed(model), QStringLiteral("n2, Up, 127.0.0.1:8102, 7 keys · 200/s\n"
                                            "n3, Up, 127.0.0.1:8103, 4 123 keys · 300/s\n"
                                            "n4, Up, 127.0.0.1:8104, 1 004 keys · 400/s"));
}

void NodeRowsTest::twelveNodesHaveTwelveHues()
{
    QStringList all;
    for (int i = 1; i <= 12; ++i)
        all.append(QStringLiteral("n%1").arg(i));
    const NodeHues hues = huesOf(all);
    QSet<int> distinct;
    for (const QString& name : all)
        distinct.insert(hues.hueOf(name));
    QCOMPARE(distinct.size(), 12);
}

void NodeRowsTest::whatANodeSaysOfItselfIsShown()
{
    ClusterSnapshot s = sample::snapshot();
    s.members[0].takesWrites = false;
    s.members[1].reachable = false;
    s.members[1].isAwaited = true;
    const QList<NodeRow> rows = nodeRows(s, {}, huesOf(names));
    QVERIFY(rows.at(0).problem.contains(QStringLiteral("takes no writes")));
    QCOMPARE(stateWords(rows.at(1)), QStringLiteral("Starting"));
}

void NodeRowsTest::aNodeThatIsCutOffCanStillBeStopped()
{
    ClusterSnapshot s = sample::snapshot();
    s.answeredBy = QStringLiteral("n1");
    s.members[1].reachable = false;
    const NodeRow row = nodeRows(s, {process(2, ProcessState::Serving)}, huesOf(names)).at(1);
    QCOMPARE(viewWords(row), QStringLiteral("Unreachable, as n1 sees it"));
    QVERIFY(canStop(row));
    QVERIFY(!canStart(row));
    QVERIFY(!canBeReplaced(row));
}

void NodeRowsTest::aSmallSideIsUpAndIsNotOfferedForRemoval()
{
    ClusterSnapshot s = sample::snapshot();
    for (MemberSnapshot& member : s.members) {
        member.hasAnswered = true;
        if (member.name == QLatin1String("n1"))
            continue;
        member.cannotReach = QStringList{QStringLiteral("n1")};
        member.hints = {{QStringLiteral("n1"), 2}};
    }
    const QList<NodeRow> rows = nodeRows(s, {}, huesOf(names));
    QCOMPARE(stateWords(rows.at(0)), QStringLiteral("Up, cut off"));
    QCOMPARE(rows.at(0).hints, 2 * (s.members.size() - 1));
    QVERIFY(!canBeReplaced(rows.at(0)) && !canLeave(rows.at(0)));
    QCOMPARE(stateWords(rows.at(1)), QStringLiteral("Up"));
}

void NodeRowsTest::aNodeThatAnswersIsUpAlthoughItsOldProcessHasEnded()
{
    ClusterSnapshot s = sample::snapshot();
    s.members[1].hasAnswered = true;
    const QList<ProcessStatus> ended{process(2, ProcessState::Died)};
    QCOMPARE(nodeRows(withProcesses(s, ended), ended, huesOf(names)).at(1).state, NodeState::Up);
}

void NodeRowsTest::aRowSaysWhoseViewItIsAndWhatIsOwed()
{
    ClusterSnapshot s = sample::snapshot();
    s.answeredBy = QStringLiteral("n1");
    s.members[1].reachable = false;
    const ProcessStatus paused = process(3, ProcessState::Paused);
    QList<NodeRow> rows = nodeRows(withProcesses(s, {paused}), {paused}, huesOf(names));
    QCOMPARE(viewWords(rows.at(1)), QStringLiteral("Down, as n1 sees it"));
    QCOMPARE(viewWords(rows.at(2)), QStringLiteral("Paused, as this program sees it"));
    QVERIFY(canPause(rows.at(2)));
    QCOMPARE(hintWords(rows.at(1)), QString());
    rows[1].hints = 203;
    rows[1].problem = QStringLiteral("n2 was killed.");
    QCOMPARE(detailWords(rows.at(1)), QStringLiteral("203 hints for n2"));
}

void NodeRowsTest::aNodeKeepsItsHueWhenOthersComeAndGo()
{
    NodeHues hues = huesOf({QStringLiteral("n2"), QStringLiteral("n5")});
    const int two = hues.hueOf(QStringLiteral("n2"));
    hues.assignHues({QStringLiteral("n1"), QStringLiteral("n2"), QStringLiteral("apple")});
    QCOMPARE(hues.hueOf(QStringLiteral("n2")), two);
    QCOMPARE(two, 1);
    QCOMPARE(hues.hueOf(QStringLiteral("n5")), 4);
    QSet<int> distinct{hues.hueOf(QStringLiteral("n1")), hues.hueOf(QStringLiteral("n2")),
                       hues.hueOf(QStringLiteral("n5")), hues.hueOf(QStringLiteral("apple"))};
    QCOMPARE(distinct.size(), 4);
}

void NodeRowsTest::oneNodeMoreThanThereAreHuesSharesOne()
{
    QStringList many;
    for (int i = 1; i <= Palette::nodeHues + 1; ++i)
        many.append(QStringLiteral("n%1").arg(i));
    const NodeHues hues = huesOf(many);
    QSet<int> distinct;
    for (const QString& name : many) {
        QVERIFY(hues.hueOf(name) >= 0 && hues.hueOf(name) < Palette::nodeHues);
        distinct.insert(hues.hueOf(name));
    }
    QCOMPARE(distinct.size(), Palette::nodeHues);
}

QTEST_GUILESS_MAIN(NodeRowsTest)
#include "node_rows_test.moc"
