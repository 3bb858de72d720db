// SPDX-License-Identifier: GPL-3.0-or-later
// The page Plan on real ringnode processes, by keyboard alone: what it predicts beside what then happens.
#include "tests/support/paths/paths.h"
#include "tests/support/patience.h"
#include "tests/ui/screenshots.h"
#include "ui/flows/changes/positions_field.h"
#include "ui/pages/plan/plan_page.h"
#include "ui/pages/plan/plan_report.h"
#include "ui/session/local_source.h"
#include "ui/shell/main_window.h"
#include "ui/widgets/confirm/danger_prompt.h"

#include <QApplication>
#include <QPushButton>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

constexpr int keyCount = 3000;
constexpr int keysEachBatch = 250;

// The cluster counts the keys of each flow. The window measures in parts of 16 slots, so it can only estimate
// whether a key near the end of a range has moved.
constexpr double allArrivedTolerance = 0.01; // of the predicted keys
constexpr double receiverTolerance = 0.05;   // of the predicted keys, in addition to
constexpr int receiverToleranceKeys = 10;
// These predictions assume evenly spread keys. A share of 3 000 keys has a standard deviation of up to 0.009.
constexpr double shareTolerance = 0.04; // of all keys

bool isNear(double actual, double predicted, double tolerance)
{
    qInfo("predicted %g, actual %g, tolerance %g", predicted, actual, tolerance);
    return std::abs(actual - predicted) <= tolerance;
}

[[nodiscard]] bool getsFocus(QWidget& window)
{
    window.activateWindow();
    return QTest::qWaitFor(
        [&] { return QApplication::focusWidget() && QApplication::focusWidget()->window() == &window; },
        patienceMs);
}

// Accepts all questions: the members notice a killed node at some time between the plan and the step.
PlanRun::Phase endOf(PlanRun& run)
{
    const auto hasEnded = [&run] {
        if (run.phase() == PlanRun::Phase::Asking)
            run.proceed();
        return run.phase() != PlanRun::Phase::Running;
    };
    return QTest::qWaitFor(hasEnded, patienceMs) ? run.phase() : PlanRun::Phase::Running;
}

} // namespace

class PlanOnNodesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void cleanupTestCase();

    void aDraftIsEditedAndThrownAway();
    void aProductionClusterAsksFirst();
    void aStoppedPlanBeginsNoStep();
    void threeChangesHappenAsPredicted();
    void aLossHappensAsPredicted();
    void aRemovalThatCannotEndIsUndone();
    void twoRemovalsRunTogether();
    void anUnforeseenConsequenceIsAskedAbout();
    void anotherRingIsAskedAboutAndAStoppedNodeDoesNotJoin();
    void aFailedStepIsTriedAgain();
    void aStoppedReplacementIsNotMadeByAJoin();
    void aMoveThatWaitsForAMemberIsAskedAbout();
    void theQuestionFollowsTheMember();
    void anAcceptedMoveEndsWhenTheMemberIsBack();

private:
    // Sends the key to the widget that has the focus, as a keyboard does.
    static void press(Qt::Key key, Qt::KeyboardModifiers modifiers = {})
    {
        QTest::keyClick(QApplication::focusWidget(), key, modifiers);
    }
    [[nodiscard]] static bool tabTo(const QString& objectName);
    void chooseOnRing(const QString& node);
    // Commits the draft once it is planned, and agrees to the question.
    [[nodiscard]] bool commitAndAgree();
    // Returns the forecast for this subject of the page, and throws the draft away.
    PlanForecast forecastFor(const QString& subject);
    // Stops the run as soon as its step starts a node.
    static void stopAtStart(PlanRun& run);
    bool isStandby(const QString& node) const;
    PlanPage& page() const { return *m_window->findChild<PlanPage*>(); }
    const ClusterFacts& facts() const { return m_window->session().facts(); }
    // Returns the share of all keys for which the request succeeds.
    double shareServed(RequestTrace::Kind request, bool isSloppy);
    [[nodiscard]] bool writeTombstones();
    void shoot(const QString& name) { keepScreenshots(*m_window, m_theme, u"plan-"_s + name); }

    QTemporaryDir m_folder;
    Theme m_theme{ThemeMode::Light};
    std::unique_ptr<LocalSource> m_source;
    std::unique_ptr<MainWindow> m_window;
};

void PlanOnNodesTest::initTestCase()
{
    LocalClusterSpec spec;
    spec.folder = m_folder.filePath(u"cluster"_s);
    spec.nodes = 5;
    spec.basePort = 0;
    spec.peerBasePort = 0;
    spec.program = programPath("ringnode");
    m_source = std::make_unique<LocalSource>(spec);
    m_window = std::make_unique<MainWindow>(*m_source, m_theme);
    m_window->resize(1440, 900);
    m_window->show();
    QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
    QTRY_COMPARE_WITH_TIMEOUT(m_source->phase(), ClusterSource::Phase::Running, patienceMs);
    QTRY_COMPARE_WITH_TIMEOUT(facts().ring.hashRing().nodes().size(), size_t{5}, patienceMs);
    QCOMPARE(shareServed(RequestTrace::Kind::Put, true), 1.0);
    const auto copies = [this] {
        qint64 sum = 0;
        for (const MemberSnapshot& member : facts().snapshot.members)
            sum += member.keys;
        return sum;
    };
    QTRY_COMPARE_WITH_TIMEOUT(copies(), 3 * keyCount, patienceMs);
}

// Whatever failed before, no process is left behind.
void PlanOnNodesTest::cleanupTestCase()
{
    m_source->stopAll();
    QTRY_COMPARE_WITH_TIMEOUT(m_source->phase(), ClusterSource::Phase::Stopped, patienceMs);
    m_window.reset();
    m_source.reset();
}

bool PlanOnNodesTest::tabTo(const QString& objectName)
{
    for (int presses = 0; presses < 100 && QApplication::focusWidget()->objectName() != objectName; ++presses)
        press(Qt::Key_Tab);
    return QApplication::focusWidget()->objectName() == objectName;
}

void PlanOnNodesTest::chooseOnRing(const QString& node)
{
    QVERIFY(tabTo(u"planRing"_s));
    for (int presses = 0; presses < 6; ++presses) {
        press(Qt::Key_Right);
        if (m_window->session().selectedNode() == node)
            return;
    }
    QFAIL("the node is not on the ring");
}

bool PlanOnNodesTest::commitAndAgree()
{
    if (!QTest::qWaitFor([this] { return page().editor().isPlanned(); }, patienceMs))
        return false;
    press(Qt::Key_Return, Qt::ControlModifier);
    QWidget* question = QApplication::activeModalWidget();
    if (question == nullptr || !getsFocus(*question) || !tabTo(u"agree"_s))
        return false;
    press(Qt::Key_Space);
    return getsFocus(*m_window) && page().run() != nullptr;
}

PlanForecast PlanOnNodesTest::forecastFor(const QString& subject)
{
    m_window->openPage(u"plan"_s, subject);
    if (!QTest::qWaitFor([this] { return page().editor().isPlanned(); }, patienceMs))
        qWarning("no plan: %s", qPrintable(page().editor().obstacle()));
    const PlanForecast forecast = page().editor().forecast();
    m_window->findChild<QPushButton*>(u"planDismiss"_s)->click();
    return forecast;
}

void PlanOnNodesTest::stopAtStart(PlanRun& run)
{
    connect(&run, &PlanRun::changed, &run, [&run] {
        if (!run.isStopping() && run.change().phase() == ChangeRun::Phase::Starting)
            run.stop();
    });
}

bool PlanOnNodesTest::isStandby(const QString& node) const
{
    const MemberSnapshot* member = facts().member(node);
    return member != nullptr && member->reachable && member->state == MemberState::Standby;
}

double PlanOnNodesTest::shareServed(RequestTrace::Kind request, bool isSloppy)
{
    ClientOptions options;
    options.sloppy = isSloppy;
    options.timeoutMs = 30'000;
    int served = 0;
    for (int first = 0; first < keyCount; first += keysEachBatch) {
        QList<ClientBatchEntry> entries;
        for (int i = first; i < first + keysEachBatch; ++i)
            entries.append({.op = request,
                            .key = *Key::fromBytes("cart:" + QByteArray::number(i)),
                            .value = {.bytes = "milk"}});
        QObject waiter;
        bool isAnswered = false;
        m_source->client().batch(entries, options, &waiter, [&](const auto& results) {
            isAnswered = true;
            for (const ClientResult<ClientValue>& one : results.value_or(QList<ClientResult<ClientValue>>()))
                served += one && (request == RequestTrace::Kind::Put || !one->siblings.isEmpty());
        });
        if (!QTest::qWaitFor([&] { return isAnswered; }, patienceMs))
            return -1;
    }
    return double(served) / keyCount;
}

bool PlanOnNodesTest::writeTombstones()
{
    QList<ClientBatchEntry> entries;
    for (int i = 0; i < keysEachBatch; ++i)
        entries.append(
            {.op = RequestTrace::Kind::Delete, .key = *Key::fromBytes("gone:" + QByteArray::number(i))});
    QObject waiter;
    std::optional<bool> isWritten;
    m_source->client().batch(entries, {}, &waiter,
                             [&](const auto& results) { isWritten = results.has_value(); });
    return QTest::qWaitFor([&] { return isWritten.has_value(); }, patienceMs) && *isWritten;
}

void PlanOnNodesTest::aDraftIsEditedAndThrownAway()
{
    press(Qt::Key_8, Qt::ControlModifier);
    QTRY_VERIFY(page().isVisible());
    QVERIFY(tabTo(u"planRing"_s));
    shoot(u"empty"_s);
    press(Qt::Key_Insert);
    press(Qt::Key_Insert);
    press(Qt::Key_Z, Qt::ControlModifier);
    QTRY_VERIFY_WITH_TIMEOUT(page().editor().isPlanned(), patienceMs);
    const PlanForecast& forecast = page().editor().forecast();
    QCOMPARE(forecast.orders.size(), 1);
    // The window's picture and the cluster's plan agree.
    QCOMPARE(forecast.slotsMoved(), forecast.plan.node(u"n6"_s)->after.replicaSlots);
    const QString share = QString::number(100.0 * double(forecast.slotsMoved()) / 3 / slotCount, 'f', 1);
    QVERIFY(draftReport(page().editor()).lead.startsWith(u"This plan moves %1 % of the data"_s.arg(share)));
    const auto* flows = m_window->findChild<PlanTable*>(u"planFlows"_s);
    QVERIFY(!flows->isVisible());
    m_window->findChild<QPushButton*>(u"planDetails"_s)->click();
    QVERIFY(flows->isVisible());
    shoot(u"draft"_s);
    QVERIFY(tabTo(u"planDismiss"_s));
    press(Qt::Key_Space);
    QVERIFY(page().editor().draft().isEmpty());
    QCOMPARE(m_source->processes().size(), 5);
}

void PlanOnNodesTest::aProductionClusterAsksFirst()
{
    const ClusterMark mark = m_window->session().mark();
    m_window->session().setMark({mark.name, 0, true});
    press(Qt::Key_Insert);
    QTRY_VERIFY_WITH_TIMEOUT(page().editor().isPlanned(), patienceMs);
    press(Qt::Key_Return, Qt::ControlModifier);
    m_window->session().setMark(mark);
    auto* question = m_window->findChild<DangerPrompt*>();
    QVERIFY(question);
    QTest::keyClick(question, Qt::Key_Escape);
    QVERIFY(page().run() == nullptr);
    QVERIFY(getsFocus(*m_window));
}

// No events are processed between begin() and stop(), so the first step is still being planned.
void PlanOnNodesTest::aStoppedPlanBeginsNoStep()
{
    QTRY_VERIFY_WITH_TIMEOUT(page().editor().isPlanned(), patienceMs);
    PlanRun run(page().editor().forecast(), m_window->session());
    run.begin();
    QVERIFY(run.hasStepsToBegin());
    run.stop();
    QTRY_COMPARE_WITH_TIMEOUT(run.phase(), PlanRun::Phase::Stopped, patienceMs);
    QCOMPARE(m_source->processes().size(), 5);
    press(Qt::Key_Z, Qt::ControlModifier);
}

void PlanOnNodesTest::threeChangesHappenAsPredicted()
{
    QVERIFY(page().editor().draft().isEmpty());
    chooseOnRing(u"n1"_s);
    press(Qt::Key_Down);
    press(Qt::Key_Right, Qt::ShiftModifier);
    press(Qt::Key_Right); // n2
    press(Qt::Key_Delete);
    press(Qt::Key_N, Qt::ControlModifier);
    QTRY_VERIFY_WITH_TIMEOUT(page().editor().isPlanned(), patienceMs);
    QCOMPARE(page().editor().draft().orders().size(), 3);
    shoot(u"three"_s);
    press(Qt::Key_Return, Qt::ControlModifier);
    const PlanRun* run = page().run();
    QVERIFY(run);
    QVERIFY(!page().mayClose([] {})); // two steps have not begun
    QTest::keyClick(QApplication::activeModalWidget(), Qt::Key_Escape);
    QVERIFY(getsFocus(*m_window));
    QTRY_VERIFY_WITH_TIMEOUT(run->step() > 0 || run->phase() != PlanRun::Phase::Running, patienceMs);
    shoot(u"running"_s);
    QTRY_VERIFY_WITH_TIMEOUT(run->phase() != PlanRun::Phase::Running, patienceMs);
    QVERIFY2(run->phase() == PlanRun::Phase::Done, qPrintable(run->problem()));
    QCOMPARE(run->hasPlannedRing(), std::optional(true));
    const ClientPlan& plan = run->forecast().plan;
    QVERIFY(plan.objects() > keyCount / 2);
    QVERIFY(isNear(double(run->arrivals().keys()), double(plan.objects()),
                   allArrivedTolerance * double(plan.objects())));
    QCOMPARE(run->arrivals().predictedKeys(), plan.objects()); // there are no tombstones
    for (const QString& receiver : run->arrivals().receivers()) {
        const auto predicted = double(run->arrivals().predictedKeys(receiver));
        QVERIFY(isNear(double(run->arrivals().keys(receiver)), predicted,
                       receiverTolerance * predicted + receiverToleranceKeys));
    }
    QCOMPARE(m_window->findChild<SentenceList*>(u"planVerdicts"_s)->sentences().first().text,
             differenceWords(plan.objects(), run->arrivals().keys()));
    const auto holdsAsPredicted = [this](const PlannedLoad& load) {
        return load.slotsAfter == 0 || double(std::abs(facts().member(load.name)->keys - load.keysAfter)) <=
                                           shareTolerance * keyCount;
    };
    QTRY_VERIFY_WITH_TIMEOUT(std::ranges::all_of(run->forecast().loads, holdsAsPredicted), patienceMs);
    shoot(u"done"_s);
}

void PlanOnNodesTest::aLossHappensAsPredicted()
{
    press(Qt::Key_I, Qt::ControlModifier);
    for (const Qt::Key key : {Qt::Key_Home, Qt::Key_Right, Qt::Key_Space, Qt::Key_Right, Qt::Key_Space})
        press(key); // n3 and n4
    const QAbstractItemModel* table = m_window->findChild<PlanTable*>(u"lossSettings"_s)->model();
    const auto shown = [table](int column) {
        return table->index(0, column).data().toString().section(u' ', 0, 0).toDouble() / 100;
    };
    const double withStandIns = shown(1);
    const double primariesOnly = shown(2);
    QCOMPARE(withStandIns, 1.0);
    QVERIFY(primariesOnly > 0.4 && primariesOnly < 0.9);
    shoot(u"loss"_s);
    for (const QString& node : {u"n3"_s, u"n4"_s})
        m_source->act(node, NodeAct::Kill);
    QTRY_COMPARE_WITH_TIMEOUT(facts().availability.membersUp, 3, patienceMs);
    for (const RequestTrace::Kind request : {RequestTrace::Kind::Get, RequestTrace::Kind::Put}) {
        QVERIFY(isNear(shareServed(request, false), primariesOnly, shareTolerance));
        QVERIFY(isNear(shareServed(request, true), withStandIns, 0));
    }
}

// n4 is dead too, and would receive keys of n3.
void PlanOnNodesTest::aRemovalThatCannotEndIsUndone()
{
    QVERIFY(tabTo(u"planDismiss"_s)); // a new plan
    press(Qt::Key_Space);
    chooseOnRing(u"n3"_s);
    press(Qt::Key_Delete);
    QVERIFY(commitAndAgree());
    const PlanRun* run = page().run();
    QTRY_COMPARE_WITH_TIMEOUT(run->change().phase(), ChangeRun::Phase::Changing, patienceMs);
    QCOMPARE(run->awaitedMembers(), QStringList{u"n4"_s});
    shoot(u"waiting"_s);
    QVERIFY(tabTo(u"planDismiss"_s));
    press(Qt::Key_Space);
    QTRY_VERIFY2_WITH_TIMEOUT(run->phase() == PlanRun::Phase::Stopped, qPrintable(run->problem()),
                              patienceMs);
    QCOMPARE(run->step(), 0);
    QTRY_VERIFY_WITH_TIMEOUT(facts().member(u"n3"_s)->state == MemberState::Ready, patienceMs);
}

void PlanOnNodesTest::twoRemovalsRunTogether()
{
    QVERIFY(tabTo(u"planDismiss"_s));
    press(Qt::Key_Space);
    for (const QString& node : {u"n3"_s, u"n4"_s}) {
        chooseOnRing(node);
        press(Qt::Key_Delete);
    }
    QVERIFY(commitAndAgree());
    const PlanRun* run = page().run();
    QTRY_VERIFY_WITH_TIMEOUT(run->phase() != PlanRun::Phase::Running, patienceMs);
    QVERIFY2(run->phase() == PlanRun::Phase::Done, qPrintable(run->problem()));
    QCOMPARE(run->hasPlannedRing(), std::optional(true));
}

// Three members are left, so a leave costs a replica. The forecast is edited as if it were from an earlier
// time.
void PlanOnNodesTest::anUnforeseenConsequenceIsAskedAbout()
{
    QTRY_COMPARE_WITH_TIMEOUT(facts().ring.hashRing().nodes().size(), size_t{3}, patienceMs);
    PlanForecast forecast = forecastFor(u"leave n5"_s);
    QVERIFY(!std::exchange(forecast.plan.consequence, {}).isEmpty());
    PlanRun run(forecast, m_window->session());
    run.begin();
    QTRY_COMPARE_WITH_TIMEOUT(run.phase(), PlanRun::Phase::Asking, patienceMs);
    QVERIFY(facts().member(u"n5"_s)->state == MemberState::Ready);
    run.proceed();
    QTRY_COMPARE_WITH_TIMEOUT(run.phase(), PlanRun::Phase::Done, patienceMs);
}

void PlanOnNodesTest::anotherRingIsAskedAboutAndAStoppedNodeDoesNotJoin()
{
    PlanForecast forecast = forecastFor(u"join"_s);
    forecast.plan.digestBefore = u"another"_s;
    PlanRun run(forecast, m_window->session());
    stopAtStart(run);
    run.begin();
    QTRY_COMPARE_WITH_TIMEOUT(run.phase(), PlanRun::Phase::Asking, patienceMs);
    QVERIFY(run.question().startsWith(u"The ring is not"_s));
    run.proceed();
    QTRY_VERIFY_WITH_TIMEOUT(run.isOver(), patienceMs);
    QCOMPARE(run.changingMs(), 0);
    QTRY_VERIFY_WITH_TIMEOUT(isStandby(u"n7"_s), patienceMs);
}

void PlanOnNodesTest::aFailedStepIsTriedAgain()
{
    PlanRun run(forecastFor(u"join n7"_s), m_window->session());
    m_source->act(u"n7"_s, NodeAct::Kill);
    QTRY_VERIFY_WITH_TIMEOUT(!isStandby(u"n7"_s), patienceMs);
    run.begin();
    QCOMPARE(endOf(run), PlanRun::Phase::Failed);
    QCOMPARE(runReport(run, facts().snapshot).proceed, u"Try again"_s);
    m_source->act(u"n7"_s, NodeAct::Restart);
    QTRY_VERIFY_WITH_TIMEOUT(isStandby(u"n7"_s), patienceMs);
    run.proceed();
    QVERIFY2(endOf(run) == PlanRun::Phase::Done, qPrintable(run.problem()));
    QCOMPARE(run.hasPlannedRing(), std::optional(true));
}

void PlanOnNodesTest::aStoppedReplacementIsNotMadeByAJoin()
{
    QTRY_COMPARE_WITH_TIMEOUT(facts().ring.hashRing().nodes().size(), size_t{3}, patienceMs);
    m_source->act(u"n7"_s, NodeAct::Kill);
    QTRY_VERIFY_WITH_TIMEOUT(!facts().member(u"n7"_s)->reachable, patienceMs);
    PlanRun replacement(forecastFor(u"replace n7"_s), m_window->session());
    stopAtStart(replacement);
    replacement.begin();
    QCOMPARE(endOf(replacement), PlanRun::Phase::Stopped);
    QTRY_VERIFY_WITH_TIMEOUT(isStandby(u"n8"_s), patienceMs);
    PlanRun join(forecastFor(u"join n8"_s), m_window->session());
    join.begin();
    QCOMPARE(endOf(join), PlanRun::Phase::Failed);
    QVERIFY2(join.problem().startsWith(u"n8 was started to replace n7"_s), qPrintable(join.problem()));
}

// n7 is dead. It gives ranges to the new node, and gets some of them back when n1 moves.
void PlanOnNodesTest::aMoveThatWaitsForAMemberIsAskedAbout()
{
    QVERIFY(writeTombstones());
    m_window->openPage(u"plan"_s, u"join"_s);
    Q_EMIT page().findChild<PositionsField*>()->chosen(u"n1"_s, {Slot{7}});
    QTRY_VERIFY_WITH_TIMEOUT(page().editor().isPlanned(), patienceMs);
    QCOMPARE(draftReport(page().editor()).summary.tone, Health::Warning);
    shoot(u"step-risk"_s);
    press(Qt::Key_Return, Qt::ControlModifier);
    const PlanRun* run = page().run();
    QVERIFY(run);
    QTRY_COMPARE_WITH_TIMEOUT(run->phase(), PlanRun::Phase::Asking, patienceMs);
    QVERIFY2(run->question().startsWith(u"n7 receives data"_s), qPrintable(run->question()));
}

void PlanOnNodesTest::theQuestionFollowsTheMember()
{
    const PlanRun* run = page().run();
    QVERIFY(run);
    press(Qt::Key_Return, Qt::ControlModifier);
    QVERIFY(QApplication::activeModalWidget());
    m_source->act(u"n7"_s, NodeAct::Restart);
    QTRY_VERIFY_WITH_TIMEOUT(!run->needsConsent(), patienceMs);
    QVERIFY(!QApplication::activeModalWidget());
    QCOMPARE(run->phase(), PlanRun::Phase::Asking);
    QVERIFY(!run->question().contains(u"n7"_s));
    QTRY_VERIFY_WITH_TIMEOUT(facts().member(u"n7"_s)->reachable, patienceMs);
    QCOMPARE(runReport(*run, facts().snapshot).loads.rows.at(2).node.sign, NodeSign::Solid); // n7
    shoot(u"back"_s);
    m_source->act(u"n7"_s, NodeAct::Kill);
    QTRY_VERIFY_WITH_TIMEOUT(run->needsConsent(), patienceMs);
}

void PlanOnNodesTest::anAcceptedMoveEndsWhenTheMemberIsBack()
{
    const PlanRun* run = page().run();
    QVERIFY(run && getsFocus(*m_window));
    press(Qt::Key_Return, Qt::ControlModifier);
    auto* question = qobject_cast<DangerPrompt*>(QApplication::activeModalWidget());
    QVERIFY(question);
    question->accept();
    QTRY_VERIFY2_WITH_TIMEOUT(run->change().phase() == ChangeRun::Phase::Changing, qPrintable(run->problem()),
                              patienceMs);
    m_source->act(u"n7"_s, NodeAct::Restart);
    QTRY_COMPARE_WITH_TIMEOUT(run->phase(), PlanRun::Phase::Done, patienceMs);
    const ArrivalWatch& arrivals = run->arrivals();
    QVERIFY(run->forecast().plan.objects() > arrivals.keys() + keysEachBatch / 2); // the tombstones
    QVERIFY(
        isNear(double(arrivals.keys()), double(arrivals.predictedKeys()), allArrivedTolerance * keyCount));
    shoot(u"tombstones"_s);
}

QTEST_MAIN(PlanOnNodesTest)
#include "plan_on_nodes_test.moc"
