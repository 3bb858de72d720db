// SPDX-License-Identifier: GPL-3.0-or-later
// The live picture and the slides on three screens: no label covers a node or another label, and no sentence
// is cut.
#include "tests/support/test_seed.h"
#include "tests/ui/fake_source.h"
#include "tests/ui/painted_text.h"
#include "tests/ui/sample_scenes.h"
#include "tests/ui/screenshots.h"
#include "ui/pages/plan/plan_scene.h"
#include "ui/shell/main_window.h"
#include "ui/widgets/scene/scene_view.h"
#include "ui/widgets/slides/request_slides.h"
#include "ui/widgets/slides/slide_view.h"

#include <QLabel>
#include <QRandomGenerator>
#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

QString nodeName(int index, int nodes)
{
    return u"n%1"_s.arg(index % nodes + 1);
}

// A write that the coordinator sends to its next three neighbours, where labels are most in each other's way.
Timeline writeAt(int coordinator, int nodes)
{
    Timeline write = sample::failoverWrite();
    write.request.node = write.coordinator = nodeName(coordinator, nodes);
    QList<ClientTraceStep>& steps = write.request.steps = {sample::step(1, TraceEvent::Minted)};
    for (const TraceEvent event : {TraceEvent::Asked, TraceEvent::Answered}) {
        for (int next = 1; next < std::min(nodes, 3); ++next)
            steps.append(sample::step(2, event, nodeName(coordinator + next, nodes)));
    }
    if (nodes > 3) {
        const QString away = nodeName(coordinator + 3, nodes);
        steps.prepend(sample::step(0.5, TraceEvent::Missing, away));
        steps.append(sample::step(3, TraceEvent::HintKept, nodeName(coordinator + 2, nodes), away));
    }
    steps.append(sample::step(3, TraceEvent::QuorumMet));
    return write;
}

QStringList wordsOf(const SceneView& view, const ScenePlay& play)
{
    const ClusterScene& scene = view.scene();
    QStringList words{scene.ring.headline, scene.ring.lines.first().text, view.marks().key->label};
    for (const SceneSide& side : scene.sides) {
        for (const RingLine& line : side.statement)
            words.append(line.text);
    }
    for (const ShownNode& node : view.places().card.hasNote() ? scene.nodes : QList<ShownNode>())
        words << node.name << node.caption.text << keptHintsWords(node);
    QMap<QString, QString> lastNotes;
    for (const PlayNote& note : play.notes)
        lastNotes.insert(note.node, note.words.text);
    return words + lastNotes.values();
}

MarkedKey keyAt(int part, int parts)
{
    return {u"sample:cart:6"_s, Position{std::numeric_limits<quint64>::max() / parts * part}};
}

// Each value begins with a letter of its node, so that a line on another node's card shows.
ClusterScene randomScene(int nodes, QRandomGenerator& random)
{
    ClusterScene scene = sceneOf(sample::facts(
        sample::clusterOf(nodes, random.bounded(3) == 0 ? 3 : 0, random.bounded(nodes) * random.bounded(2))));
    ShownClock clock;
    for (int column = random.bounded(9); column > 0; --column) {
        const QString count = QString::number(random.bounded(random.bounded(2) == 0 ? 9 : 9999));
        clock.append({.name = nodeName(column, 9),
                      .head = nodeName(column, 9),
                      .hue = column,
                      .count = 1,
                      .text = count,
                      .widest = count.size(),
                      .isAhead = column == 1});
    }
    int holders = 5; // three primaries and two fallbacks
    for (int index = 0; index < nodes; ++index) {
        ShownNode& node = scene.nodes[index];
        for (int owners = random.bounded(3); owners > 0; --owners)
            node.hints.insert(nodeName(index + owners, nodes), 1 + random.bounded(200'000));
        if (random.bounded(6) == 0) {
            node.state = NodeState::Down;
            node.caption = {u"Down 12 s, and its disk is full"_s, Health::Bad};
        } else if (random.bounded(nodes) < 4 && holders-- > 0) {
            node.role = u"fallback"_s;
            for (int siblings = 1 + random.bounded(4); siblings > 0; --siblings)
                node.copies.append(
                    {QChar(u'a' + index % 26) + u"milk, "_s.repeated(random.bounded(7)), clock});
        }
    }
    for (const QString& name : QStringList{u"Alice"_s, u"Bob"_s}.first(1 + random.bounded(2)))
        scene.clients.append({.name = name,
                              .near = nodeName(random.bounded(nodes), nodes),
                              .told = {{u"Written: 2 siblings"_s, Health::Good}},
                              .holds = scene.nodes.at(random.bounded(nodes)).copies});
    return scene;
}

// Returns what a whole card lacks, and the nodes that hold the key without such a card.
QStringList flawsOfCards(const SceneView& view, const PaintedText& text)
{
    QStringList flaws;
    const QList<SceneLabels::Card> cards = view.labels().cards;
    for (const ShownNode& node : view.scene().nodes) {
        const auto card = std::ranges::find_if(cards, [&](const SceneLabels::Card& each) {
            return each.node == node.name && !each.note.isNull();
        });
        const QStringList lines = card == cards.end() ? QStringList() : text.within(card->text.box());
        const auto isOwnValue = [&](const QString& line) {
            return line.startsWith(node.copies.first().value.front());
        };
        if (!node.copies.isEmpty() && !(lines.contains(node.name) && std::ranges::any_of(lines, isOwnValue)))
            flaws.append(u"the card of %1 has only: %2"_s.arg(node.name, lines.join(u'|')));
    }
    QMap<QString, QRectF> clients;
    const SceneLabels& labels = view.labels();
    for (auto client = labels.clients.begin(); client != labels.clients.end(); ++client)
        clients.insert(client.key(), client->text.box());
    return flaws + clientsOnWrongSide(view.scene().clients, clients, view.places());
}

} // namespace

class PictureLayoutTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theLivePageCoversAndCutsNothing_data() { addClusters(); }
    void theLivePageCoversAndCutsNothing()
    {
        QFETCH(QSize, screen);
        QFETCH(int, nodes);
        QFETCH(int, cutOff);
        FakeSource source;
        source.nowSnapshot = sample::clusterOf(nodes, 0, cutOff);
        source.nowSnapshot.members.last().hints.insert(u"n1"_s, nodes > 1 ? 12 : 0);
        m_theme.setMotionReduced(true); // all of a play is painted at once, with its numbers
        MainWindow window(source, m_theme);
        window.resize(screen);
        window.show();
        QVERIFY(QTest::qWaitForWindowExposed(&window));
        QCOMPARE(window.size(), screen);
        auto* view = window.findChild<SceneView*>(u"livePicture"_s);
        const auto* sentence = window.findChild<QLabel*>(u"liveSentence"_s);
        constexpr int turns = 12;
        for (int turn = 0; turn < turns; ++turn) {
            ScenePlay play = playOf(writeAt(turn, nodes), ScenePlay::Weight::Whole);
            play.stays = true;
            view->player().restart();
            view->player().play(play);
            QTRY_VERIFY(sentence->text() == play.sentence.text &&
                        sentence->height() >= sentence->heightForWidth(sentence->width()));
            view->setMarks({.key = keyAt(turn, turns), .node = {}});
            const PaintedText text(view->size(), [view](QPainter& painter) { view->paintTo(painter); });
            const QString flaws =
                (text.collisions(view->places()) + text.lacks(wordsOf(*view, play))).join(u'\n');
            if (!flaws.isEmpty() || turn == turns - 3)
                keepScreenshot(window, u"layout-live-"_s + QLatin1String(QTest::currentDataTag()));
            QCOMPARE(flaws, QString());
        }
    }

    void allOfANodeStaysOnItsCard()
    {
        QRandomGenerator random(testSeed());
        m_theme.setMotionReduced(true);
        for (const QSize picture : {QSize(880, 460), QSize(880, 560), QSize(1420, 870)}) {
            SceneView view(m_theme);
            m_theme.applyTo(&view);
            view.resize(picture);
            view.show();
            for (int round = 0; round < 90; ++round) {
                const int nodes = 1 + round % 30;
                view.player().restart();
                view.player().show(randomScene(nodes, random));
                ScenePlay play = playOf(writeAt(round, nodes), ScenePlay::Weight::Whole);
                play.stays = true;
                view.player().play(play);
                view.setMarks({.key = keyAt(round, 90), .node = {}});
                const PaintedText text(picture, [&view](QPainter& painter) { view.paintTo(painter); });
                const QStringList flaws = text.collisions(view.places()) + flawsOfCards(view, text);
                const QString name = u"cards-%1-%2"_s.arg(picture.height()).arg(round);
                if (!flaws.isEmpty())
                    keepScreenshot(view, name);
                QVERIFY2(flaws.isEmpty(), qPrintable(name + u": "_s + flaws.join(u"; ")));
            }
        }
    }

    void aCardHasTheWholeClockOfAUsedCluster()
    {
        const auto entry = [](const QString& node, quint64 count) {
            return ClockCell{.name = node, .head = node, .count = count, .text = QString::number(count)};
        };
        ClusterScene scene = sceneOf(sample::facts(sample::clusterOf(5)));
        scene.nodes[1].copies = {
            {u"milk, eggs"_s, {entry(u"n1"_s, 41'207), entry(u"n2"_s, 0), entry(u"n3"_s, 9'113)}}};
        scene.nodes[1].hints = {{u"n1"_s, 12}};
        SceneView view(m_theme);
        view.resize(880, 560);
        view.show();
        view.player().show(scene);
        const PaintedText text(view.size(), [&view](QPainter& painter) { view.paintTo(painter); });
        QCOMPARE(text.within(view.places().boxOf(u"n2"_s)).join(u'|'),
                 u"n2|12|milk, eggs|n1:41207|n3:9113"_s);
    }

    void aSlideCoversAndCutsNothing_data() { addClusters(); }
    void aSlideCoversAndCutsNothing()
    {
        QFETCH(QSize, screen);
        QFETCH(int, nodes);
        QFETCH(int, cutOff);
        Slide slide;
        slide.title = u"A cart and a lock in one split"_s;
        slide.step = slide.steps = 9;
        slide.scene = sceneOf(sample::facts(sample::clusterOf(nodes, 0, cutOff)));
        for (const ShownNode& node : std::as_const(slide.scene.nodes))
            slide.holdings[node.name] = {{u"cart"_s, {u"milk, eggs"_s, u"tea of %1."_s.arg(node.name)}},
                                         {u"lock"_s, {u"Alice"_s}}};
        for (int turn = 0; turn < nodes; ++turn) {
            const ToldRequest told{.client = turn % 2 == 0 ? u"Alice"_s : u"Bob"_s,
                                   .via = nodeName(turn, nodes),
                                   .question = {u"“milk, tea”"_s, {}},
                                   .answer = {u"done"_s, u"A sentence. "_s.repeated(turn == 0 ? 83 : 12)},
                                   .told = {u"wrote “milk, eggs and tea”"_s, Health::Good}};
            slide.key = keyAt(turn, nodes);
            slide = requestSlides(slide, slide.holdings, told, writeAt(turn, nodes)).last();
            QCOMPARE(flawsOfSlide(slide, screen, m_theme), QString());
        }
        SlideView view(m_theme);
        view.resize(screen);
        view.deck().restart(slide);
        keepScreenshot(view, u"layout-slide-"_s + QLatin1String(QTest::currentDataTag()));
    }

    void aNodeHasOneDirectionInEveryPicture()
    {
        for (int nodes = 2; nodes <= 30; ++nodes) {
            Slide slide;
            const ClusterFacts facts = sample::facts(sample::clusterOf(nodes, nodes % 4 == 2 ? 3 : 0));
            slide.scene = sceneOf(facts);
            const SceneGeometry live = SceneGeometry::of(slide.scene, RingLayout::fitting({0, 0, 880, 560}));
            const ClusterScene planned = planScene(forecastOf(facts, {}, {}), facts, u"new"_s).cluster;
            for (const SceneGeometry& other :
                 {SlideLayout::of(slide, {}, m_theme).geometry,
                  SlideLayout::of(slide, {}, m_theme, SlideShape::Upright).geometry,
                  SceneLayout::fitting({0, 0, 840, 450}, planned).seats}) {
                for (const ShownNode& node : std::as_const(slide.scene.nodes)) {
                    const double apart = live.layout.ring.placeAt(live.centres.value(node.name)) -
                                         other.layout.ring.placeAt(other.centres.value(node.name));
                    QVERIFY2(std::abs(apart - std::round(apart)) < 0.08,
                             qPrintable(u"%1 of %2"_s.arg(node.name).arg(nodes)));
                }
            }
        }
    }

    void theCheckFindsWhatIsCoveredOrCut()
    {
        SceneGeometry nodes;
        nodes.centres = {{u"n1"_s, {100, 100}}};
        nodes.radius = 20;
        const PaintedText text({200, 200}, [this](QPainter& painter) {
            painter.setFont(m_theme.font(FontRole::Body));
            painter.drawText(10, 20, u"one"_s);
            painter.drawText(20, 25, u"two"_s);
            painter.drawText(70, 100, u"three"_s);
            painter.drawText(190, 150, u"four and…"_s);
        });
        QCOMPARE(text.collisions(nodes).join(u"; "),
                 u"one covers two; three covers n1; four and… leaves the picture"_s);
        QCOMPARE(text.lacks({u"one"_s, u"four and five"_s}), QStringList{u"four and five"_s});
    }

private:
    static void addClusters()
    {
        QTest::addColumn<QSize>("screen");
        QTest::addColumn<int>("nodes");
        QTest::addColumn<int>("cutOff");
        for (const QSize screen : {QSize(960, 540), QSize(1366, 768), QSize(1920, 1080)}) {
            for (const auto& [nodes, cutOff] : QList<std::pair<int, int>>{
                     {1, 0}, {3, 0}, {3, 1}, {5, 0}, {5, 1}, {5, 2}, {12, 0}, {12, 1}, {12, 5}})
                QTest::addRow("%d-%d-nodes-%d-cut", screen.width(), nodes, cutOff)
                    << screen << nodes << cutOff;
        }
    }

    Theme m_theme{ThemeMode::Light};
};

QTEST_MAIN(PictureLayoutTest)
#include "picture_layout_test.moc"
