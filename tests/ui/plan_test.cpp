// SPDX-License-Identifier: GPL-3.0-or-later
// Drafts, forecasts and the page Plan on a made-up cluster.
#include "tests/ui/fake_source.h"
#include "tests/ui/sample_cluster.h"
#include "ui/pages/plan/loss_chooser.h"
#include "ui/pages/plan/loss_report.h"
#include "ui/pages/plan/plan_page.h"
#include "ui/pages/plan/plan_report.h"
#include "ui/pages/plan/plan_ring.h"
#include "ui/pages/plan/what_if_panel.h"
#include "ui/shell/main_window.h"
#include "ui/widgets/ring/supposed_loss.h"

#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;
using Kind = ChangeWish::Kind;

namespace {

const RingOrder newJoiner{.kind = Kind::Join, .node = {}, .startsNode = true};

QString titlesOf(const PlanDraft& draft)
{
    QStringList titles;
    for (const RingOrder& order : draft.orders())
        titles.append(shortTitleOf(order));
    return titles.join(u", "_s);
}

// Four nodes with a quarter of the ring each, and one key in each slot.
ClusterFacts quarters(int replicas)
{
    ClusterSnapshot snapshot = sample::snapshot(4, 1);
    snapshot.replicas = replicas;
    snapshot.readQuorum = snapshot.writeQuorum = replicas / 2 + 1;
    for (int i = 0; i < 4; ++i) {
        snapshot.tokens[i] = {Slot{quint16(16384 * i + 16383)}, i};
        snapshot.members[i].keys = 16384 * replicas;
    }
    return sample::facts(snapshot);
}

} // namespace

class PlanTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void cleanup() { m_window.reset(); }

    void stepsRunInASafeOrderAndNewNodesAreNamedInIt();
    void aMemberHasOneOrderAndADraftIsBounded();
    void aStandbyTakesThePlaceOfAGhostElsewhere();
    void theForecastKnowsMovesAndLoads();
    void slotsThatMoveTwiceAreCounted();
    void aStepThatWaitsForAMemberIsARisk();
    void quorumsThatNeedNotOverlapAreARisk();
    void aDeadNodeIsMarked();
    void aNameIsNotCapitalised();
    void arrivedKeysAreCountedInTheMovingRangesOnly();
    void theDifferenceIsSaid_data();
    void theDifferenceIsSaid();
    void aLossIsReportedWithItsAlternatives();
    void aLossIsReportedForStrictKeys();
    void aLossAfterThePlanUsesThePlannedRingAndThePresentHealth();
    void whatIfIsAskedFromEveryPage();
    void aLossIsSupposedOnTheRing();
    void theGhostIsDraggedIn();
    void aMemberIsDraggedOffAndBack();
    void aTokenIsDraggedAlong();
    void aTokenStepsOverAnother();
    void aDownMemberIsRemovedAndCannotMove();
    void aBadSubjectChangesNothing();
    void theSmallestWindowHasRoom();
    void aNewNodeIsShownInTheSmallestWindow();

private:
    void open(const ClusterSnapshot& snapshot = sample::snapshot());
    const PlanDraft& draft() const { return m_window->findChild<PlanPage*>()->editor().draft(); }
    PlanRing* ring() const { return m_window->findChild<PlanRing*>(); }
    QPointF card(const QString& node) const;
    void drag(QPointF from, QPointF to);

    FakeSource m_source;
    Theme m_theme{ThemeMode::Light};
    std::unique_ptr<MainWindow> m_window;
};

void PlanTest::open(const ClusterSnapshot& snapshot)
{
    m_source.nowSnapshot = snapshot;
    m_window = std::make_unique<MainWindow>(m_source, m_theme, QList{planPage()});
    m_window->resize(1440, 900);
    m_window->show();
    QVERIFY(QTest::qWaitForWindowExposed(m_window.get()));
}

QPointF PlanTest::card(const QString& node) const
{
    const SceneLayout layout = ring()->sceneLayout();
    return layout.seats.centres.value(node, layout.ghost.center());
}

void PlanTest::drag(QPointF from, QPointF to)
{
    QTest::mousePress(ring(), Qt::LeftButton, {}, from.toPoint());
    QTest::mouseMove(ring(), to.toPoint());
    ring()->repaint();
    QTest::mouseRelease(ring(), Qt::LeftButton, {}, to.toPoint());
    QCoreApplication::processEvents();
}

void PlanTest::stepsRunInASafeOrderAndNewNodesAreNamedInIt()
{
    PlanDraft plan;
    QVERIFY(plan.put({Kind::Leave, u"n1"_s}));
    QVERIFY(plan.put(newJoiner));
    QVERIFY(plan.put({.kind = Kind::Replace, .node = {}, .replaces = u"n3"_s, .startsNode = true}));
    plan.nameNewNodes(sample::snapshot(), u"n4"_s);
    QCOMPARE(titlesOf(plan), u"replace n3, add n5, take n1 out"_s);
    plan.drop(u"n3"_s);
    plan.nameNewNodes(sample::snapshot(), u"n4"_s);
    QCOMPARE(titlesOf(plan), u"add n4, take n1 out"_s);
}

void PlanTest::aMemberHasOneOrderAndADraftIsBounded()
{
    PlanDraft plan;
    QVERIFY(plan.put({.kind = Kind::Move, .node = u"n1"_s, .tokens = {Slot{7}}}));
    while (plan.put(newJoiner)) {
    }
    QCOMPARE(plan.orders().size(), PlanDraft::mostOrders);
    QVERIFY(plan.put({Kind::Leave, u"n1"_s}));
    QCOMPARE(plan.orders().size(), PlanDraft::mostOrders);
    QCOMPARE(plan.orderOf(u"n1"_s)->kind, Kind::Leave);
}

void PlanTest::aStandbyTakesThePlaceOfAGhostElsewhere()
{
    ClusterSnapshot snapshot = sample::snapshot();
    PlanDraft plan;
    QVERIFY(plan.put(newJoiner) && plan.put(newJoiner));
    plan.nameNewNodes(snapshot, {});
    QCOMPARE(titlesOf(plan), u"add n4, add n5"_s);
    snapshot.members.append(sample::member(9));
    snapshot.members.last().state = MemberState::Standby;
    plan.nameNewNodes(snapshot, {});
    QCOMPARE(titlesOf(plan), u"add n9, add n5"_s);
    QVERIFY(!plan.orders().first().startsNode);
}

void PlanTest::theForecastKnowsMovesAndLoads()
{
    ClientPlan answer;
    answer.nodes.append({.name = u"n5"_s, .before = {}, .after = {}, .tokens = {Slot{4095}}});
    const PlanForecast forecast = forecastOf(quarters(1), {{Kind::Join, u"n5"_s}}, answer);
    QCOMPARE(forecast.orders.first().tokens, QList{Slot{4095}});
    QCOMPARE(forecast.moves, (std::vector<RingMove>{{{Slot{0}, Slot{4095}}, NodeId{0}, NodeId{4}}}));
    QList<qint64> keys;
    for (const PlannedLoad& load : forecast.loads)
        keys.append(load.keysAfter);
    QCOMPARE(keys, (QList<qint64>{12288, 16384, 16384, 16384, 4096}));
}

// n5 takes 4 096 slots from n1, and n1 then takes 1 024 of them back.
void PlanTest::slotsThatMoveTwiceAreCounted()
{
    const PlanForecast forecast =
        forecastOf(quarters(1),
                   {{.kind = Kind::Join, .node = u"n5"_s, .tokens = {Slot{4095}}},
                    {.kind = Kind::Move, .node = u"n1"_s, .tokens = {Slot{1023}, Slot{16383}}}},
                   {});
    QCOMPARE(forecast.slotsMoved(), 3072);
    QCOMPARE(forecast.slotsCopiedTwice, 2048);
}

// n3 has all keys, so it receives nothing from the plan as a whole. It gives ranges to n4, and gets some
// back.
void PlanTest::aStepThatWaitsForAMemberIsARisk()
{
    ClusterSnapshot snapshot = sample::snapshot(3, 1);
    snapshot.tokens = {{Slot{20000}, 0}, {Slot{30000}, 1}, {Slot{40000}, 2}};
    const QList<RingOrder> orders{{.kind = Kind::Join, .node = u"n4"_s, .tokens = {Slot{10000}}},
                                  {.kind = Kind::Move, .node = u"n1"_s, .tokens = {Slot{50000}}}};
    const auto firstRisk = [&] {
        return draftRisks(forecastOf(sample::facts(snapshot), orders, {})).first();
    };
    QCOMPARE(firstRisk().tone, Health::Good);
    snapshot.members[2].reachable = false;
    QCOMPARE(firstRisk().text, u"Step 2 (move n1) cannot end while n3 cannot be reached."_s);
    QCOMPARE(firstRisk().tone, Health::Warning);
}

void PlanTest::quorumsThatNeedNotOverlapAreARisk()
{
    const auto lastRisk = [](const Replication& rules) {
        const RingOrder order{.kind = Kind::Settings, .node = {}, .replication = rules};
        return draftRisks(forecastOf(sample::facts(sample::snapshot(3, 1)), {order}, {})).last().text;
    };
    QVERIFY(lastRisk({3, 1, 2}).contains(u"a read may miss"));
    QVERIFY(!lastRisk({3, 1, 3}).contains(u"a read may miss"));
}

void PlanTest::aDeadNodeIsMarked()
{
    ClusterSnapshot snapshot = sample::snapshot(3, 1);
    snapshot.members[2].reachable = false;
    const PlanForecast forecast = forecastOf(sample::facts(snapshot), {}, {});
    snapshot.members.first().keys += 5;
    const PlanScene scene = planScene(forecast, sample::facts(snapshot), u"n4"_s);
    QVERIFY(scene.cluster.nodes == sceneOf(sample::facts(snapshot)).nodes);
    QVERIFY(scene.cluster.nodes != sceneOf(forecast.now).nodes);
    QCOMPARE(scene.nodes.size(), 4);
    for (const ShownNode& node : scene.cluster.nodes)
        QCOMPARE(!node.isRunning(), node.name == u"n3");
}

void PlanTest::aNameIsNotCapitalised()
{
    ClientPlan plan;
    plan.waitsFor = {u"n3"_s, u"n4"_s};
    plan.risk = u"n3, n4 receives data"_s;
    QCOMPARE(riskWords(plan), u"n3, n4 receives data."_s);
    plan.risk = u"with these quorums, it waits for n3"_s;
    QCOMPARE(riskWords(plan), u"With these quorums, it waits for n3."_s);
}

// n1 takes 100 slots from n2. The new range begins and ends in the middle of a part.
void PlanTest::arrivedKeysAreCountedInTheMovingRangesOnly()
{
    ClusterSnapshot snapshot = quarters(1).snapshot;
    snapshot.tokens[0].slot = Slot{1000};
    const PlanForecast forecast = forecastOf(
        sample::facts(snapshot), {{.kind = Kind::Move, .node = u"n1"_s, .tokens = {Slot{1100}}}}, {});
    const auto keysUpTo = [](int last) {
        QList<qint64> density(4096);
        for (int slot = 0; slot <= last; ++slot)
            ++density[slot / 16];
        return density;
    };
    for (const int arrived : {0, 40, 100})
        QCOMPARE(arrivedKeys(forecast, u"n1"_s, keysUpTo(1000), keysUpTo(1000 + arrived)), arrived);
    QCOMPARE(arrivedKeys(forecast, u"n1"_s, {1, 2, 3}, {1, 2, 3}), 0);
}

void PlanTest::theDifferenceIsSaid_data()
{
    QTest::addColumn<int>("predicted");
    QTest::addColumn<int>("arrived");
    QTest::addColumn<QString>("words");
    QTest::newRow("equal") << 200 << 200 << u"200 keys arrived, exactly as predicted."_s;
    QTest::newRow("more") << 200 << 203 << u"203 keys arrived, 3 more than predicted (+1.5 %)."_s;
    QTest::newRow("fewer") << 200 << 150 << u"150 keys arrived, 50 fewer than predicted (−25.0 %)."_s;
    QTest::newRow("none predicted") << 0 << 1 << u"1 key arrived; none were predicted."_s;
}

void PlanTest::theDifferenceIsSaid()
{
    QFETCH(int, predicted);
    QFETCH(int, arrived);
    QTEST(differenceWords(predicted, arrived), "words");
}

void PlanTest::aLossIsReportedWithItsAlternatives()
{
    const LossReport report = lossReport(lossForecast({u"n1"_s, u"n2"_s}, quarters(3)), true);
    QCOMPARE(report.copies.size(), 2);
    QCOMPARE(report.copies.at(0).words, u"50 % with 2 copies"_s);
    QCOMPARE(report.copies.at(1).words, u"50 % with 1 copy"_s);
    QStringList rows;
    for (const QList<PlanCell>& row : report.settings.rows)
        rows.append(u"%1 | %2 | %3"_s.arg(row.at(0).text, row.at(1).text, row.at(2).text));
    QCOMPARE(rows, (QStringList{u"As set: N=3, R=2, W=2 | 100 % | 50 %"_s, u"If N=4, R=3, W=3 | 0 % | 0 %"_s,
                                u"If R=1 | 100 % | 100 % / 50 %"_s}));
    QVERIFY2(report.smallestLoss.contains(u"any one node"_s), qPrintable(report.smallestLoss));
}

void PlanTest::aLossIsReportedForStrictKeys()
{
    ClusterSnapshot snapshot = quarters(3).snapshot;
    snapshot.strict = *StrictPrefixes::from({"lock/"});
    const ClusterFacts facts = sample::facts(snapshot);
    const PlanFigures withoutTwo = lossReport(lossForecast({u"n1"_s, u"n2"_s}, facts), true).settings;
    QCOMPARE(withoutTwo.headings.last(), u"Strict keys"_s);
    QCOMPARE(withoutTwo.rows.first().last().text, u"50 %"_s);
    const QString smallest = lossReport(lossForecast({}, facts), false).smallestLoss;
    QVERIFY2(smallest.contains(u"n1\u00a0+\u00a0n2: 50"_s) && smallest.contains(u"strict keys would lose"_s),
             qPrintable(smallest));
}

// With N=1, the keys of a lost node are exactly those that its primaries cannot serve.
void PlanTest::aLossAfterThePlanUsesThePlannedRingAndThePresentHealth()
{
    const ClusterFacts now = quarters(1);
    const ClusterFacts after = forecastOf(now, {{Kind::Leave, u"n1"_s}}, {}).after; // n2 takes its quarter
    WhatIfPanel panel(m_theme, nullptr);
    const auto served = [&] { return panel.findChild<PlanTable*>()->model()->index(0, 2).data().toString(); };
    panel.setFacts(now, &after);
    panel.suppose({u"n1"_s, u"n3"_s});
    QCOMPARE(served(), u"50 %"_s);
    panel.findChild<QPushButton*>(u"lossAfterPlan"_s)->click();
    QCOMPARE(served(), u"75 %"_s);
    ClusterSnapshot later = now.snapshot;
    later.members[1].reachable = false;
    panel.setFacts(sample::facts(later), &after);
    QCOMPARE(served(), u"25 %"_s);
    panel.setFacts(now, nullptr);
    QCOMPARE(panel.findChild<LossChooser*>()->lost(), (QStringList{u"n1"_s, u"n3"_s}));
    QCOMPARE(served(), u"50 %"_s);
}

void PlanTest::whatIfIsAskedFromEveryPage()
{
    m_source.nowSnapshot = quarters(3).snapshot;
    m_window = std::make_unique<MainWindow>(m_source, m_theme);
    m_window->show();
    QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
    m_window->session().select(SelectedNode{u"n2"_s});
    const auto* nodes = m_window->findChild<LossChooser*>();
    for (const PageSpec& page : allPages()) {
        QTest::keySequence(m_window->windowHandle(), page.shortcut);
        QTest::keyClick(m_window->windowHandle(), Qt::Key_I, Qt::ControlModifier);
        QVERIFY2(nodes->isVisible() && nodes->hasFocus(), qPrintable(page.id));
        QCOMPARE(nodes->lost(), QStringList{u"n2"_s});
    }
}

void PlanTest::aLossIsSupposedOnTheRing()
{
    open(quarters(3).snapshot);
    auto* nodes = m_window->findChild<LossChooser*>();
    const auto click = [nodes](int row, Qt::MouseButton button) {
        QTest::mouseClick(nodes->viewport(), button, {},
                          nodes->visualRect(nodes->model()->index(row, 0)).center());
    };
    const auto denied = [this] {
        return std::ranges::count_if(ring()->scene().after.spans, &RingSpan::isDenied);
    };
    click(0, Qt::LeftButton);
    click(1, Qt::LeftButton);
    click(2, Qt::RightButton);
    QCOMPARE(ring()->accessibleDescription(), u"Without n1 and n2\nEvery key can be read and written"_s);
    QCOMPARE(denied(), 0);
    QTest::keyClick(nodes, Qt::Key_Space);
    QCOMPARE(ring()->accessibleDescription(), u"Without n1, n2 and n3\nNo key can be read or written"_s);
    QCOMPARE(denied(), 4);
    QTest::keyClick(nodes, Qt::Key_Escape);
    QVERIFY(nodes->lost().isEmpty());
    QCOMPARE(denied(), 0);
}

void PlanTest::theGhostIsDraggedIn()
{
    open();
    drag(card(u"n4"_s), card(u"n4"_s) + QPointF(12, 12));
    QVERIFY(draft().isEmpty()); // it was not dropped on the ring
    drag(card(u"n4"_s), ring()->rect().center());
    QCOMPARE(titlesOf(draft()), u"add n4"_s);
    QCOMPARE(ring()->scene().node(u"n5"_s)->role, SceneNode::Role::Ghost);
    QCOMPARE(m_source.asked.filter(u"new node"_s), QStringList());
}

void PlanTest::aMemberIsDraggedOffAndBack()
{
    open();
    drag(card(u"n2"_s), QPointF(1, 1));
    QCOMPARE(titlesOf(draft()), u"take n2 out"_s);
    QCOMPARE(ring()->scene().node(u"n2"_s)->role, SceneNode::Role::Departs);
    drag(card(u"n2"_s), ring()->rect().center());
    QVERIFY(draft().isEmpty());
}

void PlanTest::aTokenIsDraggedAlong()
{
    open(quarters(3).snapshot);
    const RingGeometry outer = ring()->sceneLayout().after;
    drag(outer.at(0.4, outer.outer - 2), outer.at(0.6, outer.outer)); // a range of n2
    QCOMPARE(titlesOf(draft()), u"move n2"_s);
    const int slotsEachPixel = int(slotCount / outer.outerLength({0, 1}));
    QVERIFY(std::abs(draft().orders().first().tokens.first().value - 0.6 * slotCount) <= 2 * slotsEachPixel);
}

void PlanTest::aTokenStepsOverAnother()
{
    ClusterSnapshot snapshot = quarters(3).snapshot;
    snapshot.tokens[1].slot = Slot{16384};
    open(snapshot);
    QTest::keyClick(ring(), Qt::Key_Right);
    QTest::keyClick(ring(), Qt::Key_Right, Qt::ShiftModifier | Qt::ControlModifier);
    QCOMPARE(draft().orders().first().tokens, QList{Slot{16385}});
    QTest::keyClick(ring(), Qt::Key_Left, Qt::ShiftModifier | Qt::ControlModifier);
    QVERIFY(draft().isEmpty()); // the token is where it was
}

void PlanTest::aDownMemberIsRemovedAndCannotMove()
{
    ClusterSnapshot snapshot = sample::snapshot(4);
    snapshot.members[0].reachable = false;
    open(snapshot);
    QTest::keyClick(ring(), Qt::Key_Right);
    QTest::keyClick(ring(), Qt::Key_Right, Qt::ShiftModifier);
    QVERIFY(draft().isEmpty());
    QTest::keyClick(ring(), Qt::Key_Delete);
    QCOMPARE(titlesOf(draft()), u"remove n1"_s);
}

void PlanTest::aBadSubjectChangesNothing()
{
    open();
    m_window->openPage(u"plan"_s, u"explode n1, leave n9, leave,, settings n1"_s);
    QVERIFY(draft().isEmpty());
}

void PlanTest::theSmallestWindowHasRoom()
{
    open(sample::snapshot(12));
    m_window->resize(m_window->minimumSize());
    m_window->openPage(u"plan"_s, u"join, leave n2, move n1, lose n3"_s);
    for (const auto* scroll : m_window->findChild<PlanPage*>()->findChildren<QScrollArea*>())
        QTRY_VERIFY(scroll->widget()->width() <= scroll->viewport()->width());
}

void PlanTest::aNewNodeIsShownInTheSmallestWindow()
{
    open();
    m_window->resize(m_window->minimumSize());
    QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
    const QScrollBar* bar = m_window->findChild<PlanPage*>()->findChild<QScrollArea*>()->verticalScrollBar();
    QTRY_VERIFY(bar->maximum() > 0);
    ring()->setFocus();
    QTest::keyClick(ring(), Qt::Key_I, Qt::ControlModifier);
    QVERIFY(bar->value() > 0);
    QTest::keyClick(m_window->focusWidget(), Qt::Key_N, Qt::ControlModifier);
    QCoreApplication::processEvents();
    QCOMPARE(titlesOf(draft()), u"add n4"_s);
    QCOMPARE(bar->value(), 0);
}

QTEST_MAIN(PlanTest)
#include "plan_test.moc"
