// SPDX-License-Identifier: GPL-3.0-or-later
// The live picture on real nodes: what it draws has happened, and failover and a conflict take few acts.
#include "tests/support/paths/paths.h"
#include "tests/support/patience.h"
#include "tests/ui/screenshots.h"
#include "ui/pages/live/key_in_split.h"
#include "ui/session/faults/fault_watch.h"
#include "ui/session/local_source.h"
#include "ui/session/writes/key_writer.h"
#include "ui/shell/main_window.h"
#include "ui/widgets/scene/scene_view.h"
#include "ui/widgets/slides/slide_view.h"

#include <QApplication>
#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

#define SOON(condition) QTRY_VERIFY_WITH_TIMEOUT(condition, patienceMs)

// Returns whether one of the nodes' traces has the step that the flight claims.
bool hasHappened(const Flight& flight, const QList<ClientTrace>& copies)
{
    const Timeline timeline = timelineOf(copies);
    const QString& taker = timeline.request.node;
    const auto has = [&](TraceEvent event, const QString& node) {
        return std::ranges::any_of(copies, [&](const ClientTrace& copy) {
            return std::ranges::any_of(copy.steps, [&](const ClientTraceStep& step) {
                return step.event == event && step.node == node;
            });
        });
    };
    const bool leavesCoordinator = flight.from == timeline.coordinator;
    const bool goesBack =
        (flight.from == taker && flight.to.isEmpty()) || (leavesCoordinator && flight.to == taker);
    switch (flight.kind) {
    case Flight::Kind::Request:
    case Flight::Kind::StandIn:
        return (flight.from.isEmpty() && flight.to == taker) ||
               (flight.from == taker && has(TraceEvent::Forwarded, flight.to)) ||
               (leavesCoordinator && has(TraceEvent::Asked, flight.to));
    case Flight::Kind::Reply:
        return flight.to == timeline.coordinator && has(TraceEvent::Answered, flight.from);
    case Flight::Kind::Missing:
        return leavesCoordinator && has(TraceEvent::Missing, flight.to);
    case Flight::Kind::Repair:
        return leavesCoordinator && has(TraceEvent::Repaired, flight.to);
    case Flight::Kind::Success:
        return goesBack && timeline.request.outcome == RequestTrace::Outcome::Ok;
    case Flight::Kind::Failure:
        return goesBack && timeline.request.outcome == RequestTrace::Outcome::Failed;
    case Flight::Kind::Hint:
        break;
    }
    return false;
}

} // namespace

class LiveOnNodesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void init() { SOON(isCalm()); }
    void cleanupTestCase();

    void productionIsOfferedNothing();
    void trafficRemovesItsKeys();
    void theTourShowsFailoverAndLeavesNothing();
    void theTourKeepsTheKeysOfTheUser();
    void eachCopyShowsItsClockWithoutAHistory();
    void aWriteThroughTheSmallSideCanBeUndone();
    void aFailedReadShowsItsKeyAndWhatWasMissing();
    void theClusterIsPresentedMessageByMessage();
    void failoverWithTheMouse();
    void failoverWithTheKeyboard();
    void aConflictWithTheMouse();
    void aConflictWithTheKeyboard();
    void aConflictOfOnesOwnKey();
    void everyDrawnMessageIsAStepOfATrace();
    void aNodeIsAddedWithOneClick(); // last, because the node stays

private:
    QPushButton* button(const QString& name) const;
    void click(const QString& name);
    void press(Qt::Key key, Qt::KeyboardModifiers modifiers = {})
    {
        QTest::keyClick(m_window->windowHandle(), key, modifiers);
    }
    Session& session() const { return m_window->session(); }
    const ClusterScene& scene() const { return m_view->scene(); }
    QPoint at(const QString& node) const { return m_view->places().centres.value(node).toPoint(); }
    bool offers(const QString& text) const
    {
        return button(u"liveOffer"_s) && button(u"liveOffer"_s)->text().startsWith(text);
    }
    qint64 hintsFor(const QString& owner) const;
    bool hintsFlyTo(const QString& owner) const;
    bool isCalm() const;
    qsizetype versions() const
    {
        return session().keyAnswers().value().value_or(ClientValue()).siblings.size();
    }
    int keysWith(const QByteArray& prefix);
    QByteArrayList valuesOf(const QByteArray& key);
    bool write(const QByteArray& key, const QByteArray& value);
    QString sentence() const { return m_window->findChild<QLabel*>(u"liveSentence"_s)->text(); }

    QTemporaryDir m_folder;
    Theme m_theme{ThemeMode::Light};
    std::unique_ptr<LocalSource> m_source;
    std::unique_ptr<MainWindow> m_window;
    SceneView* m_view = nullptr;
    QSet<QString> m_hintsReturned; // "n1>n3", by the nodes' events
    QSet<QString> m_hintsDrawn;
};

void LiveOnNodesTest::initTestCase()
{
    LocalClusterSpec spec;
    spec.folder = m_folder.filePath(u"cluster"_s);
    spec.nodes = 5;
    spec.basePort = spec.peerBasePort = 0;
    spec.extraArguments = {u"--tokens"_s, u"8"_s, u"--strict"_s, u"demo:cart-2"_s};
    spec.program = programPath("ringnode");
    m_source = std::make_unique<LocalSource>(spec);
    m_window = std::make_unique<MainWindow>(*m_source, m_theme);
    m_window->resize(1366, 768);
    m_window->show();
    m_window->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
    m_view = m_window->findChild<SceneView*>(u"livePicture"_s);
    connect(m_source.get(), &ClusterSource::eventReceived, this, [this](const QJsonObject& event) {
        if (event[u"type"] == u"hints"_s)
            m_hintsReturned.insert(event[u"node"].toString() + u'>' + event[u"owner"].toString());
    });
    connect(&m_view->player(), &ScenePlayer::moved, this, [this] {
        for (const Playing& each : m_view->player().playing()) {
            if (each.play->trace.isEmpty() && !each.play->flights.isEmpty())
                m_hintsDrawn.insert(each.play->flights.first().from + u'>' + each.play->flights.first().to);
        }
    });
}

void LiveOnNodesTest::cleanupTestCase()
{
    m_view->player().disconnect(this);
    m_source->stopAll();
    SOON(m_source->phase() == ClusterSource::Phase::Stopped);
}

// Returns null unless a person could press it.
QPushButton* LiveOnNodesTest::button(const QString& name) const
{
    for (QPushButton* each : m_window->findChildren<QPushButton*>(name)) {
        if (each->isVisible() && each->isEnabled())
            return each;
    }
    return nullptr;
}

void LiveOnNodesTest::click(const QString& name)
{
    QTRY_VERIFY2_WITH_TIMEOUT(button(name), qPrintable(name), patienceMs);
    QTest::mouseClick(button(name), Qt::LeftButton);
}

qint64 LiveOnNodesTest::hintsFor(const QString& owner) const
{
    qint64 hints = 0;
    for (const ShownNode& node : scene().nodes)
        hints += node.hints.value(owner);
    return hints;
}

bool LiveOnNodesTest::hintsFlyTo(const QString& owner) const
{
    return std::ranges::any_of(m_view->player().playing(), [&](const Playing& each) {
        const Flight last = each.play->flights.value(each.play->flights.size() - 1);
        return last.kind == Flight::Kind::Hint && last.to == owner;
    });
}

bool LiveOnNodesTest::isCalm() const
{
    return m_source->phase() == ClusterSource::Phase::Running && scene().nodes.size() == 5 &&
           scene().sides.isEmpty() && scene().canCut &&
           std::ranges::all_of(scene().nodes, [](const ShownNode& node) {
               return node.state == NodeState::Up && node.hints.isEmpty();
           });
}

// Returns -1 if the keys cannot be listed.
int LiveOnNodesTest::keysWith(const QByteArray& prefix)
{
    int count = 0;
    for (std::optional<QString> cursor = QString(); cursor;) {
        std::optional<ClientResult<ClientKeysPage>> page;
        QObject call;
        m_source->client().keys(prefix, *cursor, 1000, &call, [&](auto answer) { page = answer; });
        if (!QTest::qWaitFor([&] { return page.has_value(); }, patienceMs) || !*page)
            return -1;
        count += static_cast<int>((*page)->keys.size());
        cursor = (*page)->nextCursor.isEmpty() ? std::nullopt : std::optional((*page)->nextCursor);
    }
    return count;
}

QByteArrayList LiveOnNodesTest::valuesOf(const QByteArray& key)
{
    std::optional<ClientResult<ClientValue>> read;
    QObject call;
    m_source->client().get(*Key::fromBytes(key), {.quorum = 3}, &call, [&](auto answer) { read = answer; });
    if (!QTest::qWaitFor([&] { return read.has_value(); }, patienceMs) || !*read)
        return {};
    QByteArrayList values;
    for (const ClientSibling& sibling : (*read)->siblings) {
        if (!sibling.deleted)
            values.append(sibling.value);
    }
    return values;
}

bool LiveOnNodesTest::write(const QByteArray& key, const QByteArray& value)
{
    std::optional<bool> isWritten;
    QObject call;
    m_source->client().put(*Key::fromBytes(key), {.bytes = value}, {}, {.quorum = 3}, &call,
                           [&](const auto& answer) { isWritten = answer.has_value(); });
    return QTest::qWaitFor([&] { return isWritten.has_value(); }, patienceMs) && *isWritten;
}

// The first name is taken, the second is strict, and the user writes the third while the tour runs.
void LiveOnNodesTest::theTourKeepsTheKeysOfTheUser()
{
    QVERIFY(write("demo:cart", "mine"));
    m_window->findChild<QAction*>(u"showFailover"_s)->trigger();
    SOON(button(u"nextInTour"_s));
    QCOMPARE(m_view->marks().key->label, u"demo:cart-3"_s);
    QVERIFY2(sentence().contains(u"demo:cart-3"), qPrintable(sentence()));
    QVERIFY(write("demo:cart-3", "mine too"));
    click(u"liveOffer"_s);
    SOON(m_window->findChild<QAction*>(u"showFailover"_s)->isEnabled());
    QCOMPARE(valuesOf("demo:cart"), QByteArrayList{"mine"});
    QCOMPARE(valuesOf("demo:cart-3"), QByteArrayList{"mine too"});
}

void LiveOnNodesTest::eachCopyShowsItsClockWithoutAHistory()
{
    const Key key = *Key::fromBytes("clocked");
    session().select(key);
    QStringList primaries;
    for (const int member : primariesOf(session().facts(), key))
        primaries.append(session().facts().snapshot.members.at(member).name);
    primaries.sort();
    const auto writeThrough = [&](const QString& node, const QByteArray& context) {
        std::optional<QByteArray> written;
        QObject call;
        m_source->clientOf(node).put(
            key, {.bytes = "v"}, context, {.quorum = 3}, &call,
            [&](const auto& answer) { written = answer.value_or(ClientValue()).context; });
        return QTest::qWaitFor([&] { return written.has_value(); }, patienceMs) ? *written : QByteArray();
    };
    const QByteArray first = writeThrough(primaries.at(0), {});
    const auto clocksOn = [this](const QString& node) {
        QList<ShownClock> clocks;
        for (const ShownCopy& copy : scene().node(node)->copies)
            clocks.append(copy.clock);
        clocks.removeAll(ShownClock());
        return clocks;
    };
    SOON(clocksOn(primaries.at(2)).size() == 1 &&
         scene().node(primaries.at(2))->copies.first().value == u"v");
    const ShownClock before = clocksOn(primaries.at(2)).first();
    writeThrough(primaries.at(1), first);
    writeThrough(primaries.at(2), first);
    for (const QString& node : std::as_const(primaries)) {
        SOON(clocksOn(node).size() == 2);
        QStringList ahead;
        for (const ShownClock& clock : clocksOn(node)) {
            QCOMPARE(clock.first().count, before.first().count);
            ahead.append(aheadWords(clock));
        }
        ahead.sort();
        QCOMPARE(ahead, (QStringList{u"ahead at "_s + primaries.at(1), u"ahead at "_s + primaries.at(2)}));
    }
    session().clearSelection();
}

void LiveOnNodesTest::aWriteThroughTheSmallSideCanBeUndone()
{
    session().faults().split({u"n5"_s});
    SOON(scene().sides.size() == 2 && allKnowOfSplit(session().facts()));
    KeyWriter& writer = session().writer();
    QSignalSpy wrote(&writer, &KeyWriter::wrote);
    QSignalSpy failed(&writer, &KeyWriter::undoFailed);
    NodeClientPort port(m_source->clientOf(u"n5"_s));
    const WriteOrder order{.key = *Key::fromBytes("lonely"), .value = {.bytes = "v"}, .quorum = 1};
    const PendingCall call = writer.write(port, order, [](const auto&) {});
    SOON(wrote.size() == 1);
    writer.undo(); // one node has no quorum
    SOON(failed.size() == 1);
    QVERIFY2(!failed.first().first().toString().contains(u"has changed"),
             qPrintable(failed.first().first().toString()));
    click(u"healInPicture"_s);
    SOON(isCalm() && valuesOf("lonely") == QByteArrayList{"v"});
    writer.undo();
    SOON(wrote.size() == 2 && valuesOf("lonely").isEmpty());
}

void LiveOnNodesTest::aFailedReadShowsItsKeyAndWhatWasMissing()
{
    session().select(*Key::fromBytes("cart"));
    QStringList primaries;
    for (const int member : primariesOf(session().facts(), *Key::fromBytes("unknown")))
        primaries.append(session().facts().snapshot.members.at(member).name);
    for (const QString& node : std::as_const(primaries))
        m_source->act(node, NodeAct::Kill);
    SOON(session().facts().availability.membersUp == 2);
    m_window->findChild<QLineEdit*>(u"readKey"_s)->setText(u"unknown"_s);
    press(Qt::Key_R, Qt::ControlModifier);
    press(Qt::Key_Return);
    QTRY_VERIFY2_WITH_TIMEOUT(sentence().contains(u"It takes 2 primaries"), qPrintable(sentence()),
                              patienceMs);
    QCOMPARE(m_view->marks().key->label, u"unknown"_s);
    for (const QString& node : std::as_const(primaries))
        m_source->act(node, NodeAct::Restart);
}

void LiveOnNodesTest::aNodeIsAddedWithOneClick()
{
    m_window->openPage(u"live"_s);
    session().setMark({.name = u"shop"_s, .hue = 0, .production = true});
    click(u"addNode"_s);
    SOON(button(u"planProceed"_s));
    QCOMPARE(m_source->processes().size(), 5);
    click(u"planDismiss"_s);
    session().setMark({});
    m_window->openPage(u"live"_s);
    click(u"addNode"_s);
    const auto movesRanges = [](const Playing& each) {
        return !each.play->moves.isEmpty() && each.play->moves.first().to == u"n6";
    };
    // Later news, such as hints of an earlier test, may replace the sentence once the ranges have arrived.
    SOON(std::ranges::any_of(m_view->player().playing(), movesRanges) &&
         sentence().contains(u"of the ring, have moved from"));
    QVERIFY(m_view->isVisible());
    SOON(m_window->findChild<QAction*>(u"addNodeNow"_s)->isEnabled() &&
         scene().node(u"n6"_s)->state == NodeState::Up);
}

void LiveOnNodesTest::theTourShowsFailoverAndLeavesNothing()
{
    SOON(button(u"addSamplesButton"_s) && button(u"toggleTrafficButton"_s));
    keepScreenshot(*m_window, u"live-first-minute"_s);
    click(u"showFailoverButton"_s);
    const auto dead = [&] { return std::ranges::find(scene().nodes, NodeState::Down, &ShownNode::state); };
    SOON(button(u"nextInTour"_s));
    QVERIFY2(dead() == scene().nodes.end(), "the tour waits");
    QCOMPARE(m_view->marks().key->label, u"demo:cart"_s);
    QCOMPARE(valuesOf("demo:cart"), QByteArrayList{"milk"});
    click(u"nextInTour"_s);
    SOON(dead() != scene().nodes.end());
    const QString name = dead()->name;
    click(u"nextInTour"_s);
    click(u"nextInTour"_s);
    SOON(hintsFor(name) > 10);
    keepScreenshot(*m_window, u"live-tour"_s);
    click(u"nextInTour"_s);
    SOON(hintsFlyTo(name));
    click(u"nextInTour"_s);
    SOON(m_window->findChild<QLabel*>(u"liveSentence"_s)
             ->text()
             .startsWith(u"No acknowledged write was lost"_s));
    QCOMPARE(keysWith({}), 0);
}

void LiveOnNodesTest::failoverWithTheMouse()
{
    QTest::mouseClick(m_view, Qt::LeftButton, {}, at(u"n3"_s));
    click(u"killInPicture"_s);
    SOON(offers(u"Write a sample key of n3"_s));
    click(u"liveOffer"_s);
    SOON(hintsFor(u"n3"_s) == 1);
    keepScreenshot(*m_window, u"live-failover"_s);
    click(u"startInPicture"_s);
    SOON(hintsFlyTo(u"n3"_s));
    SOON(m_window->findChild<QLabel*>(u"liveSentence"_s)->text().contains(u"1 hint came home to n3"_s));
    QTest::mouseClick(m_view, Qt::LeftButton, {}, at(u"n1"_s));
    QVERIFY2(m_view->marks().key && m_view->marks().node == u"n1"_s, "selecting a node keeps the key");
}

void LiveOnNodesTest::failoverWithTheKeyboard()
{
    session().clearSelection();
    m_view->setFocus();
    press(Qt::Key_Right);
    press(Qt::Key_K, Qt::ControlModifier | Qt::ShiftModifier);
    SOON(offers(u"Write a sample key of n1"_s));
    press(Qt::Key_Period, Qt::ControlModifier);
    SOON(hintsFor(u"n1"_s) == 1);
    SOON(offers(u"Start n1"_s));
    press(Qt::Key_Period, Qt::ControlModifier);
    SOON(hintsFlyTo(u"n1"_s));
}

void LiveOnNodesTest::aConflictWithTheMouse()
{
    const QPoint to = (at(u"n2"_s) + at(u"n3"_s)) / 2;
    QTest::mousePress(m_view, Qt::LeftButton, {}, (at(u"n1"_s) + at(u"n5"_s)) / 2);
    QTest::mouseMove(m_view, to);
    QTest::mouseRelease(m_view, Qt::LeftButton, {}, to);
    SOON(scene().sides.size() == 2 && scene().sides.last().members == QStringList({u"n1"_s, u"n2"_s}));
    SOON(offers(u"Write a sample key on both sides"_s));
    click(u"liveOffer"_s);
    SOON(session().keyAnswers().differsBetweenSides() && versions() == 2);
    keepScreenshot(*m_window, u"live-split"_s);
    click(u"healInPicture"_s);
    SOON(offers(u"Merge"_s));
    click(u"liveOffer"_s);
    const auto* merge = m_window->findChild<QWidget*>(u"mergeView"_s);
    SOON(merge->isVisible() && merge->visibleRegion() == merge->rect());
    click(u"writeMerge"_s);
    SOON(versions() == 1);
}

void LiveOnNodesTest::aConflictWithTheKeyboard()
{
    press(Qt::Key_X, Qt::ControlModifier | Qt::ShiftModifier);
    SOON(QApplication::activeModalWidget() != nullptr);
    QTest::keyClick(QApplication::activeModalWidget(), Qt::Key_Return);
    m_window->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
    SOON(scene().sides.size() == 2 && offers(u"Write a sample key on both sides"_s));
    press(Qt::Key_Period, Qt::ControlModifier);
    SOON(session().keyAnswers().differsBetweenSides() && versions() == 2);
    press(Qt::Key_E, Qt::ControlModifier | Qt::ShiftModifier);
    SOON(offers(u"Merge"_s));
    press(Qt::Key_Period, Qt::ControlModifier);
    SOON(button(u"writeMerge"_s));
    press(Qt::Key_Return, Qt::ControlModifier);
    SOON(versions() == 1);
    press(Qt::Key_1, Qt::ControlModifier);
}

void LiveOnNodesTest::aConflictOfOnesOwnKey()
{
    const auto says = [&](const QString& words) {
        return m_window->findChild<QLabel*>(u"liveSentence"_s)->text().contains(words);
    };
    const auto writeValue = [&](const QString& value) {
        press(Qt::Key_A, Qt::ControlModifier);
        QTest::keyClicks(QApplication::focusWidget(), value);
        press(Qt::Key_Return);
    };
    session().faults().split({u"n1"_s, u"n2"_s});
    SOON(scene().sides.size() == 2 && allKnowOfSplit(session().facts()));
    // Sides are compared only if both have a primary, and the ring is random.
    QByteArray key = "mine";
    while (!primariesOf(session().facts(), *Key::fromBytes(key)).contains(0))
        key += 'e';
    press(Qt::Key_S, Qt::ControlModifier);
    QTest::keyClicks(QApplication::focusWidget(), QString::fromLatin1(key));
    press(Qt::Key_Tab);
    writeValue(u"left"_s);
    SOON(offers(u"Write the key through n1…"_s));
    press(Qt::Key_S, Qt::ControlModifier);
    press(Qt::Key_Tab);
    QTest::keyClicks(QApplication::focusWidget(), u"again"_s);
    click(u"writeWithoutClock"_s);
    SOON(versions() == 2 && says(u"Only one side has"_s));
    press(Qt::Key_Period, Qt::ControlModifier);
    writeValue(u"right"_s);
    SOON(says(u"written on both sides"_s));
    QCOMPARE(session().keyAnswers().sideVersions().first().sibling.value, "left");
    session().port().setThrough({});
    press(Qt::Key_E, Qt::ControlModifier | Qt::ShiftModifier);
}

void LiveOnNodesTest::everyDrawnMessageIsAStepOfATrace()
{
    m_window->openPage(u"live"_s);
    QMap<QString, ScenePlay> drawn;
    QSet<Flight::Kind> kinds;
    const QObject watching;
    connect(&m_view->player(), &ScenePlayer::moved, &watching, [&, since = m_view->player().nowMs()] {
        for (const Playing& each : m_view->player().playing()) {
            if (each.play->trace.isEmpty() || m_view->player().shownMs() - each.ms < since + 1)
                continue;
            drawn.insert(each.play->trace, *each.play);
            for (const Flight& flight : each.play->flights)
                kinds.insert(flight.kind);
        }
    });
    SOON(m_view->player().history().busyUntilMs() < m_view->player().nowMs());
    m_source->act(u"n4"_s, NodeAct::Kill);
    SOON(!scene().node(u"n4"_s)->isRunning());
    m_window->findChild<QAction*>(u"toggleTraffic"_s)->trigger();
    const ClusterFacts& facts = session().facts();
    Key key = *Key::fromBytes("k");
    for (int i = 0; !primariesOf(facts, key).contains(3); ++i)
        key = *Key::fromBytes("k" + QByteArray::number(i));
    press(Qt::Key_S, Qt::ControlModifier);
    m_window->findChild<QLineEdit*>(u"writeKey"_s)->setText(QString::fromLatin1(key.bytes()));
    click(u"writeData"_s);
    SOON(drawn.size() >= 100 && std::ranges::any_of(drawn, &ScenePlay::isUsers));
    session().faults().split({u"n1"_s});
    SOON(kinds.contains(Flight::Kind::Failure));
    const QMap<QString, ScenePlay> plays = drawn;
    for (const Flight::Kind kind :
         {Flight::Kind::StandIn, Flight::Kind::Reply, Flight::Kind::Missing, Flight::Kind::Success})
        QVERIFY(kinds.contains(kind));
    QMap<QString, QList<ClientTrace>> traces;
    for (const QString& id : plays.keys())
        m_source->askReachable<ClientTrace>(
            facts.snapshot.members, m_view,
            [id](NodeClient& member, QObject* call, auto done) { member.trace(id, call, done); },
            [&traces, id](const auto& answers) { traces.insert(id, successesOf(answers)); });
    SOON(traces.size() == plays.size());
    for (const ScenePlay& play : plays) {
        QVERIFY2(!traces.value(play.trace).isEmpty(), qPrintable(play.trace));
        for (const Flight& flight : play.flights)
            QVERIFY2(hasHappened(flight, traces.value(play.trace)),
                     qPrintable(u"%1: kind %2, %3 > %4"_s.arg(play.trace)
                                    .arg(static_cast<int>(flight.kind))
                                    .arg(flight.from, flight.to)));
    }
    QVERIFY(!m_hintsDrawn.isEmpty() && m_hintsReturned.contains(m_hintsDrawn));
    m_window->findChild<QAction*>(u"toggleTraffic"_s)->trigger();
    session().faults().healCuts();
    m_source->act(u"n4"_s, NodeAct::Restart);
}

void LiveOnNodesTest::trafficRemovesItsKeys()
{
    auto* toggle = m_window->findChild<QAction*>(u"toggleTraffic"_s);
    toggle->trigger();
    SOON(keysWith("ringmaster-traffic-") > 10);
    toggle->trigger();
    SOON(keysWith("ringmaster-traffic-") == 0);
}

void LiveOnNodesTest::productionIsOfferedNothing()
{
    SOON(button(u"traffic"_s) && button(u"addSamplesButton"_s) && button(u"showFailoverButton"_s));
    session().setMark({.name = u"shop"_s, .hue = 0, .production = true});
    for (const QString& name : {u"traffic"_s, u"addSamplesButton"_s, u"showFailoverButton"_s})
        QVERIFY2(!button(name), qPrintable(name));
    m_source->act(u"n2"_s, NodeAct::Kill);
    SOON(scene().node(u"n2"_s)->canStart);
    QVERIFY(!button(u"liveOffer"_s));
    m_window->findChild<QAction*>(u"toggleTraffic"_s)->trigger();
    delete m_window->findChild<QDialog*>(u"dangerPrompt"_s);
    QCOMPARE(m_window->findChild<QAction*>(u"toggleTraffic"_s)->text(), u"Start traffic"_s);
    session().setMark({});
    m_source->act(u"n2"_s, NodeAct::Restart);
    m_window->activateWindow();
}

void LiveOnNodesTest::theClusterIsPresentedMessageByMessage()
{
    session().clearSelection();
    click(u"presentClusterButton"_s);
    const QPointer<SlideView> shown = m_window->findChild<SlideView*>(u"presentation"_s);
    SOON(shown && QApplication::activeWindow() == shown);
    const SlideDeck& deck = shown->deck();
    QTest::keyClick(shown.data(), Qt::Key_W);
    SOON(slideWords(deck.slides().last()).contains(u"Alice: write of sample:cart:"));
    QCOMPARE(deck.index(), 1); // the first slide has come by itself, and the others wait
    QTest::keyClick(shown.data(), Qt::Key_Space);
    QCOMPARE(deck.index(), 2);
    QTest::keyClick(shown.data(), Qt::Key_Space, Qt::ShiftModifier);
    QVERIFY(deck.current().caption.text.contains(u"so it is acknowledged"));
    SOON(slideWords(deck.slides().last()).count(u"milk") == 3);
    QTest::keyClick(shown.data(), Qt::Key_Escape);
    SOON(!shown);
    m_window->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
}

QTEST_MAIN(LiveOnNodesTest)
#include "live_on_nodes_test.moc"
