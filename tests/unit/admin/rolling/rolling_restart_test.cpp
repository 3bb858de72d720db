// SPDX-License-Identifier: GPL-3.0-or-later
// The state machine of a rolling restart, with made-up surveys and time.
#include "nodecore/admin/rolling/rolling_restart.h"

#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using Stage = RollingRestart::Stage;

namespace {

const QStringList threeNodes{u"n1"_s, u"n2"_s, u"n3"_s};

// Well nodes with one token each; N=3, R=2, W=2.
ClusterSurvey wellCluster(const QStringList& names = threeNodes)
{
    ClusterSurvey survey;
    ClusterSnapshot& snapshot = survey.snapshot;
    snapshot.connected = true;
    snapshot.replicas = 3;
    snapshot.readQuorum = snapshot.writeQuorum = 2;
    for (const QString& name : names) {
        const auto index = static_cast<int>(snapshot.members.size());
        MemberSnapshot& member = snapshot.members.emplaceBack();
        member.name = name;
        member.state = MemberState::Ready;
        member.reachable = true;
        snapshot.tokens.append({Slot{static_cast<quint16>(1000 * (index + 1))}, index});
        MemberSurvey& answers = survey.members[name];
        answers.answers = answers.isWell = true;
        answers.process = u"old"_s;
        answers.reaches = names;
    }
    return survey;
}

ClusterSurvey withNewN1()
{
    ClusterSurvey survey = wellCluster();
    survey.members[u"n1"_s].process = u"new"_s;
    return survey;
}

// n1 has accepted its restart at time 0; the time-out is a minute.
RollingRestart restartingN1()
{
    RollingRestart restart(threeNodes, 60s);
    restart.observe(wellCluster(), 0s);
    restart.restartAccepted(0s);
    return restart;
}

using Change = std::function<void(ClusterSurvey&)>;

void row(const char* name, const QString& words, const Change& change)
{
    QTest::newRow(name) << change << words;
}

} // namespace

class RollingRestartTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void nodesRestartOneAfterAnother()
    {
        ClusterSurvey survey = wellCluster();
        RollingRestart restart(threeNodes);
        for (const QString& name : threeNodes) {
            restart.observe(survey, 0s);
            QCOMPARE(restart.stage(), Stage::Asking);
            QCOMPARE(restart.node(), name);
            restart.restartAccepted(0s);
            survey.members[name].process = u"new"_s;
            restart.observe(survey, 0s);
        }
        QCOMPARE(restart.stage(), Stage::Done);
        QCOMPARE(restart.completed(), 3);
    }

    void anObstacleDelaysARestartAndThenStopsTheRun_data()
    {
        QTest::addColumn<Change>("change");
        QTest::addColumn<QString>("words");
        const QString n2 = u"cannot count on n2."_s;
        row("it is down", u"does not answer"_s, [](ClusterSurvey& s) { s.members[u"n1"_s] = {}; });
        row("another is down", n2, [](ClusterSurvey& s) { s.members[u"n2"_s] = {}; });
        row("another is cut off", n2, [](ClusterSurvey& s) { s.snapshot.members[1].reachable = false; });
        row("another's disk is full", n2,
            [](ClusterSurvey& s) { s.snapshot.members[1].takesWrites = false; });
        row("another is refilled", n2, [](ClusterSurvey& s) { s.snapshot.members[1].isBeingFilled = true; });
        row("the ring changes", u"change of the ring"_s, [](ClusterSurvey& s) { s.isRingChanging = true; });
    }
    void anObstacleDelaysARestartAndThenStopsTheRun()
    {
        QFETCH(Change, change);
        QFETCH(QString, words);
        ClusterSurvey survey = wellCluster();
        change(survey);
        RollingRestart restart(threeNodes);
        restart.observe(survey, RollingRestart::checkTimeout - 1ms);
        QCOMPARE(restart.stage(), Stage::Checking);

        RollingRestart lucky = restart;
        lucky.observe(wellCluster(), RollingRestart::checkTimeout);
        QCOMPARE(lucky.stage(), Stage::Asking);

        restart.observe(survey, RollingRestart::checkTimeout);
        QCOMPARE(restart.stage(), Stage::Stopped);
        QVERIFY2(restart.status().contains(words), qPrintable(restart.status()));
        QVERIFY(restart.status().endsWith(u"Not restarted: n1, n2, n3."_s));
    }

    void onlyPrimariesOfTheSameKeysCount()
    {
        ClusterSurvey survey = wellCluster(threeNodes + QStringList{u"n4"_s, u"n5"_s, u"n6"_s});
        survey.members[u"n4"_s] = {};
        QVERIFY(survey.keepsQuorumsWithout({u"n1"_s}));  // shares no key with n4
        QVERIFY(!survey.keepsQuorumsWithout({u"n2"_s})); // although fallbacks would take the writes
    }

    void whatWaitingCannotChangeStopsTheRunAtOnce_data()
    {
        QTest::addColumn<Change>("change");
        QTest::addColumn<QString>("words");
        row("W is N", u"W=3"_s, [](ClusterSurvey& s) { s.snapshot.writeQuorum = 3; });
        row("one node", u"too few replicas"_s, [](ClusterSurvey& s) { s = wellCluster({u"n1"_s}); });
    }
    void whatWaitingCannotChangeStopsTheRunAtOnce()
    {
        QFETCH(Change, change);
        QFETCH(QString, words);
        ClusterSurvey survey = wellCluster();
        change(survey);
        RollingRestart restart(threeNodes);
        restart.observe(survey, 0s);
        QCOMPARE(restart.stage(), Stage::Stopped);
        QVERIFY2(restart.status().contains(words), qPrintable(restart.status()));
    }

    void theRunStopsAtANodeThatIsNotBack_data()
    {
        QTest::addColumn<Change>("change");
        QTest::addColumn<QString>("words");
        row("it has not restarted", u"old process still runs"_s, [](ClusterSurvey& s) { s = wellCluster(); });
        row("it does not serve", u"n1 did not come back. It is refused."_s, [](ClusterSurvey& s) {
            s.members[u"n1"_s].isWell = false;
            s.members[u"n1"_s].problem = u"It is refused."_s;
        });
        row("it lacks a link", u"no link with n3"_s,
            [](ClusterSurvey& s) { s.members[u"n1"_s].reaches.removeAll(u"n3"_s); });
        row("another lacks the link", u"no link with n2"_s,
            [](ClusterSurvey& s) { s.members[u"n2"_s].reaches.removeAll(u"n1"_s); });
        row("hints remain", u"no progress: 4 left"_s,
            [](ClusterSurvey& s) { s.members[u"n2"_s].hintsOwed[u"n1"_s] = 4; });
    }
    void theRunStopsAtANodeThatIsNotBack()
    {
        QFETCH(Change, change);
        QFETCH(QString, words);
        ClusterSurvey survey = withNewN1();
        change(survey);
        RollingRestart restart = restartingN1();
        restart.observe(survey, 0s);
        restart.observe(survey, 59s);
        QVERIFY(!restart.isOver());
        restart.observe(survey, 60s);
        QCOMPARE(restart.stage(), Stage::Stopped);
        QCOMPARE(restart.node(), u"n1"_s);
        QVERIFY2(restart.status().contains(words), qPrintable(restart.status()));
        QVERIFY(restart.status().endsWith(u"Not restarted: n2, n3."_s));
    }

    void handoffMayTakeLongWhileItMakesProgress()
    {
        ClusterSurvey survey = withNewN1();
        survey.members[u"n3"_s].hintsOwed[u"a member that is down"_s] = 7;
        RollingRestart restart = restartingN1();
        for (int hints = 5; hints >= 0; --hints) {
            QCOMPARE(restart.completed(), 0);
            survey.members[u"n2"_s].hintsOwed[u"n1"_s] = hints;
            restart.observe(survey, (5 - hints) * 100s);
        }
        QCOMPARE(restart.stage(), Stage::Checking);
        QCOMPARE(restart.node(), u"n2"_s);
    }

    void aRefusalStopsTheRun()
    {
        RollingRestart restart(threeNodes);
        restart.observe(wellCluster(), 0s);
        restart.restartRefused(u"No program."_s);
        QCOMPARE(restart.stage(), Stage::Stopped);
        QCOMPARE(restart.status(),
                 u"n1 did not accept the restart. No program. Not restarted: n1, n2, n3."_s);
    }

    void afterCancelNoNodeIsAsked()
    {
        RollingRestart restart = restartingN1();
        restart.cancel();
        restart.observe(withNewN1(), 1s);
        restart.observe(withNewN1(), 2s);
        QCOMPARE(restart.stage(), Stage::Cancelled);
        QCOMPARE(restart.status(),
                 u"Cancelled; n1 completes its restart by itself. Not restarted: n2, n3."_s);
    }
};

QTEST_GUILESS_MAIN(RollingRestartTest)
#include "rolling_restart_test.moc"
