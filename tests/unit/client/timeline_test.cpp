// SPDX-License-Identifier: GPL-3.0-or-later
// One recorded request: how it is drawn, what other rules would have answered, and its log for ShiViz.
#include "nodecore/client/timeline/redecision.h"
#include "nodecore/client/timeline/shiviz_log.h"
#include "nodecore/client/timeline/timeline_picture.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

constexpr auto primary = ReplicaRole::Primary;

// W = 2 through n1: n2 stores it, n3 is down, n4 keeps a hint and returns it 26 s later.
Timeline write()
{
    ClientTrace request;
    request.id = u"00000000000000aa"_s;
    request.node = u"n1"_s;
    request.op = RequestTrace::Kind::Put;
    request.key = "cart:4711";
    request.outcome = RequestTrace::Outcome::Ok;
    request.ms = 3.6;
    request.needed = 2;
    request.steps = {{0.1, TraceEvent::Missing, u"n3"_s, primary, {}, {}, u"is unreachable"_s},
                     {1.4, TraceEvent::Minted, u"n1"_s, primary, {}, {u"aa:4"_s}, {}},
                     {1.4, TraceEvent::Asked, u"n2"_s, primary, {}, {}, {}},
                     {1.5, TraceEvent::Asked, u"n4"_s, ReplicaRole::Fallback, u"n3"_s, {}, {}},
                     {3.6, TraceEvent::Answered, u"n2"_s, primary, {}, {}, {}},
                     {3.6, TraceEvent::QuorumMet, {}, {}, {}, {}, {}},
                     {4.8, TraceEvent::Answered, u"n4"_s, ReplicaRole::Fallback, u"n3"_s, {}, {}},
                     {4.8, TraceEvent::HintKept, u"n4"_s, {}, u"n3"_s, {}, {}},
                     {26500, TraceEvent::HintReturned, u"n4"_s, {}, u"n3"_s, {}, {}}};
    return timelineOf({request});
}

// R = 2: n2 is behind.
Timeline read()
{
    ClientTrace request;
    request.id = u"00000000000000bb"_s;
    request.node = u"n1"_s;
    request.op = RequestTrace::Kind::Get;
    request.key = "k";
    request.outcome = RequestTrace::Outcome::Ok;
    request.ms = 1;
    request.needed = 2;
    request.steps = {{0.1, TraceEvent::Asked, u"n2"_s, primary, {}, {}, {}},
                     {0.1, TraceEvent::Asked, u"n1"_s, primary, {}, {}, {}},
                     {0.5, TraceEvent::Answered, u"n2"_s, primary, {}, {u"aa:3"_s}, {}},
                     {1.0, TraceEvent::Answered, u"n1"_s, primary, {}, {u"aa:3"_s, u"aa:4"_s}, {}},
                     {1.0, TraceEvent::QuorumMet, {}, {}, {}, {}, {}}};
    return timelineOf({request});
}

} // namespace

class TimelineTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void everyNodeHasALane();
    void aLongPauseIsCutOut();
    void otherRulesAreJudged_data();
    void otherRulesAreJudged();
    void aReadOfOneReplicaMayHaveBeenOld();
    void aRefusalNamesAllReplicasThatAnswer();
    void aRequestWithoutItsCoordinatorIsNotJudged();
    void clocksForShivizBeginAtOneAndGrowByOne();
};

void TimelineTest::everyNodeHasALane()
{
    const TimelinePicture picture = timelinePicture(write(), [](const QString& dot) { return dot; });
    QStringList lanes;
    for (const TimelineLane& lane : picture.lanes)
        lanes.append(lane.node + u' ' + lane.about);
    QCOMPARE(lanes,
             (QStringList{u"n1 coordinates"_s, u"n3 primary"_s, u"n2 primary"_s, u"n4 stands in for n3"_s}));
    QCOMPARE(picture.answeredAt, std::optional(3.6));
    QVERIFY(picture.isOk);
    const auto hint = std::find_if(picture.bars.begin(), picture.bars.end(), [](const TimelineBar& bar) {
        return bar.kind == TimelineBar::Kind::Hint;
    });
    QVERIFY(hint != picture.bars.end());
    QCOMPARE(hint->from, 4.8);
    QCOMPARE(hint->to, 26500.0);
}

void TimelineTest::aLongPauseIsCutOut()
{
    const TimelinePicture picture = timelinePicture(write(), [](const QString& dot) { return dot; });
    const TimeAxis axis(picture, 700);
    QCOMPARE(axis.parts().size(), 2);
    QCOMPARE(axis.at(0), 0.0);
    QVERIFY(axis.at(4.8) > 300); // the request itself has most of the line
    QVERIFY(axis.at(26500) > axis.parts().last().left);
    QVERIFY(axis.at(26500) <= 700);
    for (const double ms : {0.1, 1.4, 3.6, 4.8, 26500.0})
        QVERIFY(axis.at(ms) > axis.at(ms / 2));
    QVERIFY(axis.ticks().size() >= 4);
}

void TimelineTest::otherRulesAreJudged_data()
{
    QTest::addColumn<int>("quorum");
    QTest::addColumn<bool>("sloppy");
    QTest::addColumn<QStringList>("without");
    QTest::addColumn<int>("verdict");
    QTest::addColumn<double>("ms");
    const auto row = [](const char* name, int quorum, bool sloppy, const QStringList& without,
                        Redecision::Verdict verdict, double ms) {
        QTest::newRow(name) << quorum << sloppy << without << int(verdict) << ms;
    };
    using Verdict = Redecision::Verdict;
    row("as it was", 2, true, {}, Verdict::Answered, 3.6);
    row("W = 1", 1, true, {}, Verdict::Answered, 1.4);
    row("W = 3, with the stand-in", 3, true, {}, Verdict::Answered, 4.8);
    row("W = 3, primaries only", 3, false, {}, Verdict::Refused, 0.1);
    row("without n2", 2, true, {u"n2"_s}, Verdict::Answered, 4.8);
    row("without n2 and n4", 2, true, {u"n2"_s, u"n4"_s}, Verdict::Refused, 0.1);
}

void TimelineTest::otherRulesAreJudged()
{
    QFETCH(int, quorum);
    QFETCH(bool, sloppy);
    QFETCH(QStringList, without);
    const Redecision decision = redecide(write(), {quorum, sloppy, without});
    QTEST(int(decision.verdict), "verdict");
    QTEST(decision.ms, "ms");
    QVERIFY(!decision.why.isEmpty());
}

void TimelineTest::aReadOfOneReplicaMayHaveBeenOld()
{
    const Redecision one = redecide(read(), {1, true, {}});
    QCOMPARE(one.verdict, Redecision::Verdict::AnsweredOld);
    QCOMPARE(one.by, QStringList{u"n2"_s});
    QCOMPARE(redecide(read(), {2, true, {}}).verdict, Redecision::Verdict::Answered);
    QCOMPARE(redecide(read(), {3, true, {}}).verdict, Redecision::Verdict::Unknown);
}

void TimelineTest::aRefusalNamesAllReplicasThatAnswer()
{
    const Timeline recorded = read();
    const QStringList both = redecide(recorded, {2, true, {}}).by;
    const QString other = both.at(both.first() == recorded.coordinator ? 1 : 0);
    const Redecision decision = redecide(recorded, {2, true, {other}});
    QCOMPARE(decision.verdict, Redecision::Verdict::Refused);
    QCOMPARE(decision.by.size(), 1);
}

void TimelineTest::aRequestWithoutItsCoordinatorIsNotJudged()
{
    const Redecision decision = redecide(write(), {1, true, {u"n1"_s}});
    QCOMPARE(decision.verdict, Redecision::Verdict::Unknown);
    QVERIFY(decision.why.contains(u"n1"_s));
}

void TimelineTest::clocksForShivizBeginAtOneAndGrowByOne()
{
    const QByteArrayList lines = shivizLog(write()).split('\n');
    QVERIFY(lines.at(0).contains("?<clock>"));
    QVERIFY(lines.at(1).isEmpty());
    QHash<QString, int> last;
    int events = 0;
    for (qsizetype at = 3; at < lines.size(); at += 2) {
        const QByteArray& line = lines.at(at);
        const QString host = QString::fromUtf8(line.left(line.indexOf(' ')));
        const QJsonObject clock = QJsonDocument::fromJson(line.mid(line.indexOf(' ') + 1)).object();
        QCOMPARE(clock.value(host).toInt(), ++last[host]);
        ++events;
    }
    QVERIFY(events >= 10);
    QVERIFY(last.contains(u"client"_s) && last.contains(u"n4"_s));
}

QTEST_GUILESS_MAIN(TimelineTest)
#include "timeline_test.moc"
