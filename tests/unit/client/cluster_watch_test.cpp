// SPDX-License-Identifier: GPL-3.0-or-later
// A watch accounts for the change logs of members that leave or are removed.
#include "nodecore/client/snapshot_builder.h"
#include "nodecore/client/watch/cluster_watch.h"
#include "tests/support/patience.h"
#include "tests/unit/client/fake_node.h"

#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

FakeAnswer emptyPageOf(const QString& node)
{
    return FakeAnswer::json(200, {{u"node"_s, node}, {u"token"_s, u"t"_s}, {u"changes"_s, QJsonArray()}});
}

// n1 stays and lists the members; a test decides what becomes of n2.
struct TwoNodes {
    FakeNode first{[this](const FakeRequest& request) {
        return request.path == "/api/v1/members" ? FakeAnswer::json(200, members()) : emptyPageOf(u"n1"_s);
    }};
    FakeNode second{[](const FakeRequest&) { return emptyPageOf(u"n2"_s); }};
    QString secondState = u"READY"_s; // empty: not listed
    QString secondActor = u"00000000000000c1"_s;
    bool secondRuns = true;

    void switchOff(const QString& state)
    {
        secondState = state;
        secondRuns = false;
        second.die();
    }
    QJsonObject members() const
    {
        QJsonArray list{fake::member(u"n1"_s, first.address(), true)};
        QJsonObject member = fake::member(u"n2"_s, second.address(), secondRuns);
        member[u"id"_s] = u"00000000000000a2"_s;
        member[u"actor"_s] = secondActor;
        member[u"state"_s] = secondState;
        if (!secondState.isEmpty())
            list.append(member);
        return fake::members(u"n1"_s, list);
    }
};

struct Watching {
    explicit Watching(const TwoNodes& nodes, const WatchPosition& from = {}, const QString& onlyMember = {})
        : watch({.nodes = {nodes.first.url()},
                 .members = membersFrom(nodes.members())->members,
                 .cluster = u"demo"_s,
                 .onlyMember = onlyMember,
                 .position = from})
    {
        QObject::connect(&watch, &ClusterWatch::started, [this] { hasStarted = true; });
        QObject::connect(&watch, &ClusterWatch::gapFound, [this](const QString& node) { gaps += node; });
        QObject::connect(&watch, &ClusterWatch::refused,
                         [this](const ClientError& error) { refusal = error.message; });
    }
    bool awaitStart() const
    {
        return QTest::qWaitFor([this] { return hasStarted; }, patienceMs);
    }

    ClusterWatch watch;
    bool hasStarted = false;
    QStringList gaps;
    QString refusal;
};

// Runs a watch until it has started, and returns its gaps. Advances the position.
QStringList gapsOfRun(const TwoNodes& nodes, WatchPosition& position)
{
    Watching run(nodes, position);
    if (!run.awaitStart())
        return {u"(did not start)"_s};
    position = run.watch.position();
    return run.gaps;
}

} // namespace

class ClusterWatchTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aMemberThatWentBetweenTwoRunsIsOneGap_data()
    {
        QTest::addColumn<QString>("before");
        QTest::addColumn<QString>("after");
        QTest::newRow("left") << u"READY"_s << u"LEFT"_s;
        QTest::newRow("removed") << u"READY"_s << u"REMOVED"_s;
        QTest::newRow("no longer listed") << u"READY"_s << QString();
        QTest::newRow("joined and left") << QString() << u"LEFT"_s;
    }

    void aMemberThatWentBetweenTwoRunsIsOneGap()
    {
        QFETCH(QString, before);
        QFETCH(QString, after);
        TwoNodes nodes;
        nodes.secondState = before;
        WatchPosition position;
        QCOMPARE(gapsOfRun(nodes, position), QStringList());
        nodes.switchOff(after);
        QCOMPARE(gapsOfRun(nodes, position), QStringList{u"n2"_s});
        QCOMPARE(gapsOfRun(nodes, position), QStringList());
    }

    void aMemberThatWentBeforeTheFirstRunIsAGapOnlyIfItWasBackMeanwhile()
    {
        TwoNodes nodes;
        nodes.switchOff(u"LEFT"_s);
        WatchPosition position;
        QCOMPARE(gapsOfRun(nodes, position), QStringList());
        QCOMPARE(gapsOfRun(nodes, position), QStringList());
        nodes.secondActor = u"00000000000000c2"_s;
        QCOMPARE(gapsOfRun(nodes, position), QStringList{u"n2"_s});
    }

    void aLogThatWasReadToItsEndIsNoGap()
    {
        TwoNodes nodes;
        Watching run(nodes);
        QVERIFY(run.awaitStart());
        nodes.secondState = u"LEFT"_s;
        QTRY_VERIFY(!run.watch.position().formerMembers.isEmpty());
        nodes.switchOff(u"LEFT"_s);
        QTRY_VERIFY(!run.watch.position().tokens.contains(u"n2"_s));
        QCOMPARE(run.gaps, QStringList());
    }

    void aRunningWatchReportsARemovedMemberAndEndsIfItFollowsNoOther()
    {
        TwoNodes nodes;
        Watching all(nodes);
        Watching one(nodes, {}, u"n2"_s);
        QVERIFY(all.awaitStart() && one.awaitStart());
        nodes.switchOff(u"REMOVED"_s);
        QTRY_VERIFY(one.refusal.contains(u"n2 was removed"_s));
        QCOMPARE(one.gaps, QStringList{u"n2"_s});
        QTRY_COMPARE(all.gaps, QStringList{u"n2"_s});
        QCOMPARE(all.refusal, QString());
    }
};

QTEST_GUILESS_MAIN(ClusterWatchTest)
#include "cluster_watch_test.moc"
