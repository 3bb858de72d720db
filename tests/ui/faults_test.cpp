// SPDX-License-Identifier: GPL-3.0-or-later
// The parts of the Faults page without nodes: what is broken, the requests that change it, the matrix of
// links and the layout of its cells.
#include "nodecore/lab/scenario/parser.h"
#include "tests/ui/fake_source.h"
#include "tests/ui/sample_cluster.h"
#include "ui/pages/faults/fault_list.h"
#include "ui/pages/faults/fault_recorder.h"
#include "ui/pages/faults/link_card.h"
#include "ui/pages/faults/link_delegate.h"
#include "ui/session/session.h"

#include <QAbstractItemModelTester>
#include <QJsonArray>
#include <QJsonDocument>
#include <QLineEdit>
#include <QListView>
#include <QSignalSpy>
#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

FaultReport reported(const char* json)
{
    const auto report = faultReportFrom(QJsonDocument::fromJson(json).object());
    return report ? *report : FaultReport();
}

QStringList brokenIn(const FaultBoard& board)
{
    QStringList words;
    for (const Fault& fault : board.faults())
        words.append(faultWords(fault));
    return words;
}

QByteArray bodyOf(const FaultOrder& order)
{
    return order.node.toUtf8() + ' ' + QJsonDocument(order.body).toJson(QJsonDocument::Compact);
}

QByteArrayList bodiesOf(const QList<FaultOrder>& orders)
{
    QByteArrayList bodies;
    for (const FaultOrder& order : orders)
        bodies.append(bodyOf(order));
    return bodies;
}

} // namespace

class FaultsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void everythingBrokenIsInOneList();
    void aSplitIsOneFault();
    void aCutAtEitherEndCutsTheLink();
    void aChangeKeepsTheOtherFaultsOfALink();
    void healingReachesBothEnds();
    void aLinkThatOneEndCutsBothWaysIsHealedAtOnce();
    void onlyAWorseLinkIsBroken();
    void aBadAnswerIsRefused();
    void aNodeThatEndedHasNoFaults();
    void aRecordingIsAScriptWithItsPauses();
    void aLongRecordingEndsWhereAScriptIsFull();
    void theListKeepsItsTimes();
    void theNextFaultIsCurrentAfterOneIsHealed();
    void aPausedNodeIsResumedBeforeOtherFaultsAreHealed();
    void theMatrixShowsEveryDirection();
    void theBarGrowsWithTheRoundTrip();
    void aCellHasRoomForItsParts();
    void theCardAsksForBothDirections();
    void theCardKeepsWhatIsTyped();
};

void FaultsTest::everythingBrokenIsInOneList()
{
    FaultBoard board;
    board.set(u"n1"_s, reported(R"({"links": [{"peer": "n2", "delay_ms": 80, "loss": 0.1, "cut": "none"},
                                              {"peer": "n3", "delay_ms": 0, "loss": 0, "cut": "both"}],
                                    "disk": {"slow_ms": 50, "full": true}, "clock_jump_ms": -60000})"));
    board.set(u"n2"_s,
              reported(R"({"links": [], "disk": {"slow_ms": 0, "full": false}, "clock_jump_ms": 0})"));
    board.setPaused({u"n4"_s});
    QCOMPARE(brokenIn(board), (QStringList{u"n1 → n2: 80 ms late, loses 10 %"_s, u"n1 → n3 is cut"_s,
                                           u"n3 → n1 is cut"_s, u"n4 is paused"_s, u"n1: disk is full"_s,
                                           u"n1: disk is 50 ms slower"_s, u"n1: clock is 1 min behind"_s}));
    QCOMPARE(bodiesOf(board.toHealAll()), QByteArrayList{R"(n1 {"clear":true})"});
}

void FaultsTest::aSplitIsOneFault()
{
    FaultBoard board;
    const auto summary = [&board] {
        QStringList words;
        for (const Fault& fault : board.summary())
            words.append(faultWords(fault));
        return words.join(u"; "_s);
    };
    const auto cut = [&board](const QString& node, const QStringList& peers) {
        FaultReport report = board.reportOf(node);
        for (const QString& peer : peers)
            report.links.insert(peer, {.cutOut = true, .cutIn = true});
        board.set(node, report);
    };
    const QStringList few{u"n1"_s, u"n2"_s};
    const QStringList many{u"n3"_s, u"n4"_s, u"n5"_s};
    for (const QString& node : few + many)
        cut(node, few.contains(node) ? many : few);
    QCOMPARE(board.faults().size(), 12);
    QCOMPARE(summary(), u"n1 and n2 are cut off"_s);

    const FaultBoard split = board;
    cut(u"n3"_s, {u"n4"_s});
    QCOMPARE(summary(), u"n1 and n2 are cut off; n3 → n4 is cut; n4 → n3 is cut"_s);
    QCOMPARE(bodiesOf(board.toHeal(board.summary().first())), bodiesOf(split.toHealCuts()));
    cut(u"n3"_s, {u"n5"_s});
    QCOMPARE(summary(), u"Split into 3 sides"_s);

    board = split;
    for (const QString& dead : {u"n2"_s, u"n5"_s, u"n1"_s}) {
        board.setSilent(dead);
        QCOMPARE(board.summary().size(), 1);
    }
}

void FaultsTest::aCutAtEitherEndCutsTheLink()
{
    FaultBoard board;
    board.set(u"n1"_s, reported(R"({"links": [{"peer": "n2", "cut": "in"}]})"));
    QVERIFY(board.link(u"n2"_s, u"n1"_s).isCut);
    QVERIFY(!board.link(u"n1"_s, u"n2"_s).isCut);
    QCOMPARE(brokenIn(board), QStringList{u"n2 → n1 is cut"_s});
}

void FaultsTest::aChangeKeepsTheOtherFaultsOfALink()
{
    FaultBoard board;
    board.set(u"n1"_s, reported(R"({"links": [{"peer": "n2", "delay_ms": 7, "cut": "in"}]})"));
    LinkTrouble wanted = board.link(u"n1"_s, u"n2"_s);
    wanted.isCut = true;
    QCOMPARE(bodiesOf(board.toSet(u"n1"_s, u"n2"_s, wanted, board.link(u"n2"_s, u"n1"_s))),
             QByteArrayList{R"(n1 {"links":[{"cut":"both","delay_ms":7,"loss":0,"peer":"n2"}]})"});
}

void FaultsTest::healingReachesBothEnds()
{
    FaultBoard board;
    board.set(u"n1"_s, reported(R"({"links": [{"peer": "n2", "cut": "out"}]})"));
    board.set(u"n2"_s, reported(R"({"links": [{"peer": "n1", "cut": "both"}]})"));
    const QByteArrayList bodies{R"(n1 {"links":[{"cut":"none","delay_ms":0,"loss":0,"peer":"n2"}]})",
                                R"(n2 {"links":[{"cut":"out","delay_ms":0,"loss":0,"peer":"n1"}]})"};
    QCOMPARE(bodiesOf(board.toHeal(board.faults().first())), bodies);
}

void FaultsTest::aLinkThatOneEndCutsBothWaysIsHealedAtOnce()
{
    FaultBoard board;
    board.set(u"n1"_s, reported(R"({"links": [{"peer": "n2", "cut": "both"}]})"));
    const QByteArrayList healed{R"(n1 {"links":[{"cut":"none","delay_ms":0,"loss":0,"peer":"n2"}]})"};
    QCOMPARE(bodiesOf(board.toSet(u"n1"_s, u"n2"_s, {}, {})), healed);
    QCOMPARE(bodiesOf(board.toSet(u"n2"_s, u"n1"_s, {}, {})), healed);
}

void FaultsTest::onlyAWorseLinkIsBroken()
{
    const LinkTrouble cut{.isCut = true, .delayMs = 10};
    QVERIFY(!LinkTrouble().isWorseThan(cut));
    QVERIFY(!cut.isWorseThan(cut));
    QVERIFY(cut.isWorseThan({.isCut = true, .delayMs = 5}));
    QVERIFY(LinkTrouble{.loss = 0.1}.isWorseThan(cut));
}

void FaultsTest::aBadAnswerIsRefused()
{
    for (const char* json : {R"({"links": 7})", R"({"links": [{"cut": "out"}]})", R"({"disk": {"full": 1}})"})
        QVERIFY2(!faultReportFrom(QJsonDocument::fromJson(json).object()), json);
}

void FaultsTest::aNodeThatEndedHasNoFaults()
{
    FaultBoard board;
    for (const QString& node : {u"n1"_s, u"n2"_s})
        board.set(node, reported(R"({"disk": {"full": true}})"));
    board.setPaused({u"n2"_s});
    board.setSilent(u"n1"_s);
    board.setSilent(u"n2"_s);
    QCOMPARE(brokenIn(board), (QStringList{u"n2 is paused"_s, u"n2: disk is full"_s}));
}

void FaultsTest::aRecordingIsAScriptWithItsPauses()
{
    const Fault slow{Fault::Kind::Link, u"n1"_s, u"A"_s, {.delayMs = 80, .loss = 0.125}};
    const Fault full{Fault::Kind::FullDisk, u"n2"_s};
    FaultRecorder recorder;
    recorder.take({}, {}, 0);
    recorder.take({slow}, {}, 1000);
    recorder.take({slow}, {}, 2000);
    recorder.take({full}, {u"n3"_s}, 3500);
    const QByteArray script = recorder.script(4500);
    QCOMPARE(script, QByteArray(R"(about Recorded on the page Faults.

> n1 → A: 80 ms late, loses 12.5 %.
  delay n1 -> "A" 80ms
  lose n1 -> "A" 12.5%
  sleep 2.5s

> n1 → A is healed; n2: disk is full; n3 is killed.
  heal n1 -> "A"
  disk n2 full
  kill n3
  sleep 1s

> Everything is healed.
  heal
  wait all nodes are up
)"));
    QVERIFY(scenario::parseScript(script, u"recorded"_s));
}

void FaultsTest::aLongRecordingEndsWhereAScriptIsFull()
{
    FaultRecorder recorder;
    for (int i = 1; i <= scenario::maxStatements; ++i)
        recorder.take({{.kind = Fault::Kind::SlowDisk, .node = u"n1"_s, .ms = i}}, {}, 1000 * i);
    QVERIFY(recorder.isFull());
    const auto script = scenario::parseScript(recorder.script(9'000'000), u"recorded"_s);
    QVERIFY2(script, qPrintable(script ? QString() : script.error().message));
    QCOMPARE(script->steps.size(), recorder.steps() + 1);
}

void FaultsTest::theListKeepsItsTimes()
{
    FaultList list;
    const QAbstractItemModelTester tester(&list, QAbstractItemModelTester::FailureReportingMode::QtTest);
    Fault delay{Fault::Kind::Link, u"n1"_s, u"n2"_s, {.delayMs = 10}};
    list.setFaults({delay}, 1000);
    const QVariant since = list.data(list.index(0), Qt::StatusTipRole);
    delay.link.delayMs = 20;
    QSignalSpy reset(&list, &QAbstractItemModel::modelReset);
    list.setFaults({delay}, 9000);
    QVERIFY(reset.isEmpty());
    QVERIFY(list.data(list.index(0), Qt::DisplayRole).toString().contains(u"20"_s));
    list.setFaults({{Fault::Kind::Paused, u"n3"_s}, delay}, 90'000);
    QCOMPARE(list.data(list.index(1), Qt::StatusTipRole), since);
    QVERIFY(list.data(list.index(0), Qt::StatusTipRole) != since);
}

void FaultsTest::theNextFaultIsCurrentAfterOneIsHealed()
{
    FaultList list;
    const QAbstractItemModelTester tester(&list, QAbstractItemModelTester::FailureReportingMode::QtTest);
    QListView view;
    view.setModel(&list);
    const Fault first{Fault::Kind::FullDisk, u"n1"_s};
    const Fault second{Fault::Kind::FullDisk, u"n2"_s};
    const Fault third{Fault::Kind::FullDisk, u"n3"_s};
    list.setFaults({first, second, third}, 1000);
    view.setCurrentIndex(list.index(1));
    list.setFaults({first, third}, 2000);
    QCOMPARE(list.fault(view.currentIndex().row()), third);
    list.setFaults({third, second, first}, 3000);
    QCOMPARE(list.fault(view.currentIndex().row()), third);
    list.setFaults({first}, 4000);
    QCOMPARE(list.fault(view.currentIndex().row()), first);
}

// The disk of n1 is being filled, but n1 answers only after it has been resumed.
void FaultsTest::aPausedNodeIsResumedBeforeOtherFaultsAreHealed()
{
    FakeSource source;
    source.nowSnapshot = sample::snapshot();
    source.nowProcesses = {{.node = u"n1"_s, .state = ProcessState::Paused}};
    Session session(source);
    FaultWatch watch(session, nullptr);
    watch.send({diskOrder(u"n1"_s, true, 0)});
    QVERIFY(watch.isSending());
    watch.healAll();
    QVERIFY(watch.isHealAllDue());
    QCOMPARE(source.asked, QStringList{u"resume n1"_s});
    QTRY_VERIFY(!watch.isSending() && !watch.isHealAllDue());
}

void FaultsTest::theMatrixShowsEveryDirection()
{
    FakeSource source;
    source.nowSnapshot = sample::snapshot();
    Session session(source);
    const FaultWatch watch(session, nullptr);
    LinkMatrix matrix;
    const QAbstractItemModelTester tester(&matrix, QAbstractItemModelTester::FailureReportingMode::QtTest);
    matrix.follow(watch, session.facts().hues);
    QCOMPARE(matrix.rowCount(), 3);
    QCOMPARE(matrix.columnCount(), 3);
    QVERIFY(!matrix.cell(matrix.index(1, 1)));
    QCOMPARE(matrix.index(0, 1).data().toString(), u"unknown"_s);
    QCOMPARE(matrix.headerData(2, Qt::Vertical, Qt::DisplayRole).toString(), u"n3"_s);
}

void FaultsTest::theBarGrowsWithTheRoundTrip()
{
    double last = 0;
    for (const double ms : {0.2, 1.0, 10.0, 100.0}) {
        QVERIFY(barLength(ms) > last);
        last = barLength(ms);
    }
    QCOMPARE(barLength(0), 0.1);
    QCOMPARE(barLength(1e9), 1.0);
}

void FaultsTest::aCellHasRoomForItsParts()
{
    const QRectF cell(QPointF(100, 50), LinkDelegate::leastCell);
    for (const bool hasNote : {false, true}) {
        const LinkCellLayout layout = LinkCellLayout::fitting(cell, 30, 0.5, hasNote);
        QVERIFY(cell.contains(layout.frame));
        for (const QRectF& part : {layout.headline, layout.bar, layout.note})
            QVERIFY(part.isEmpty() || layout.frame.contains(part));
        QVERIFY(!layout.bar.isEmpty());
        QVERIFY(!layout.headline.intersects(layout.bar));
        QVERIFY(!layout.note.intersects(layout.headline));
    }
    QVERIFY(LinkCellLayout::fitting(cell, 500, 0.5, false).bar.isEmpty());
}

void FaultsTest::theCardAsksForBothDirections()
{
    QWidget window;
    LinkCard card(&window);
    QList<ChosenLink> asked;
    connect(&card, &LinkCard::changeAsked, this, [&](const ChosenLink& wanted) { asked.append(wanted); });
    card.setLink({u"n1"_s, u"n2"_s, {.delayMs = 5}, {}});
    const auto press = [&](const char* name) {
        QTest::mouseClick(card.findChild<QWidget*>(QString::fromLatin1(name)), Qt::LeftButton);
        return asked.isEmpty() ? ChosenLink() : asked.takeLast();
    };
    ChosenLink wanted = press("cut1");
    QVERIFY(wanted.there.isCut && !wanted.back.isCut);
    QCOMPARE(wanted.there.delayMs, 5);
    wanted = press("cut2");
    QVERIFY(wanted.there.isCut && wanted.back.isCut);
    wanted = press("healLink");
    QVERIFY(wanted.there.isNone() && wanted.back.isNone());
}

void FaultsTest::theCardKeepsWhatIsTyped()
{
    QWidget window;
    LinkCard card(&window);
    QSignalSpy asked(&card, &LinkCard::changeAsked);
    ChosenLink link{u"n1"_s, u"n2"_s, {.loss = 0.004}, {}};
    card.setLink(link);
    auto* delay = card.findChild<QLineEdit*>(u"linkDelay"_s);
    delay->selectAll();
    QTest::keyClicks(delay, u"80"_s);
    link.error = u"Last error, 5 s ago: refused"_s;
    card.setLink(link);
    QCOMPARE(delay->text(), u"80"_s);
    QTest::keyClick(delay, Qt::Key_Return);
    QCOMPARE(asked.size(), 1);
    const auto wanted = asked.first().first().value<ChosenLink>();
    QCOMPARE(wanted.there, (LinkTrouble{.delayMs = 80, .loss = 0.004}));
    card.setLink({u"n1"_s, u"n3"_s, {}, {}});
    QCOMPARE(delay->text(), u"0"_s);
}

QTEST_MAIN(FaultsTest)
#include "faults_test.moc"
