// SPDX-License-Identifier: GPL-3.0-or-later
// The picture of a cluster on made-up facts and traces: its places, its plays, its time, and its gestures.
#include "nodecore/client/timeline/redecision.h"
#include "tests/ui/sample_scenes.h"
#include "tests/ui/screenshots.h"
#include "ui/pages/live/scene_news.h"
#include "ui/widgets/ring/key_stops.h"
#include "ui/widgets/scene/range_moves.h"
#include "ui/widgets/scene/scene_view.h"

#include <QSignalSpy>
#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

constexpr QRectF laptop(0, 0, 880, 560);

using sample::clusterOf;
using sample::failoverWrite;
using sample::step;

QStringList waysOf(const ScenePlay& play)
{
    QStringList ways;
    for (const Flight& flight : play.flights)
        ways.append(flight.from + (flight.kind == Flight::Kind::Missing ? u'x' : u'>') + flight.to);
    return ways;
}

// R = 2. The primary n1 and the fallback n4 answer that they hold nothing.
Timeline emptyReadWithFallback(const QString& error)
{
    ClientTrace read = failoverWrite().request;
    read.op = RequestTrace::Kind::Get;
    read.outcome = RequestTrace::Outcome::Failed;
    read.error = error;
    read.steps = {
        step(0.1, TraceEvent::Missing, u"n2"_s),         step(0.1, TraceEvent::Missing, u"n3"_s),
        step(0.2, TraceEvent::Answered, u"n1"_s),        step(0.2, TraceEvent::Asked, u"n4"_s, u"n2"_s),
        step(3, TraceEvent::Answered, u"n4"_s, u"n2"_s), step(3, TraceEvent::Failed)};
    return {read, u"n1"_s};
}

ClusterScene headed(const QString& headline)
{
    ClusterScene scene;
    scene.ring.headline = headline;
    scene.nodes = {{.name = u"n1"_s}};
    return scene;
}

struct ShownScene {
    explicit ShownScene(const ClusterSnapshot& snapshot)
    {
        theme.applyTo(&view);
        view.resize(laptop.size().toSize());
        ClusterScene scene = sceneOf(sample::facts(snapshot));
        scene.canCut = true;
        view.player().show(scene);
        view.show();
    }
    QPoint at(const QString& node) const { return view.places().centres.value(node).toPoint(); }

    Theme theme{ThemeMode::Light};
    SceneView view{theme};
};

} // namespace

class SceneTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void nodesStandApartInsideTheRing_data()
    {
        QTest::addColumn<int>("nodes");
        QTest::addColumn<int>("zones");
        QTest::addColumn<int>("cutOff");
        for (const auto& [nodes, zones, cutOff] : QList<std::array<int, 3>>{{1, 0, 0},
                                                                            {2, 0, 1},
                                                                            {3, 0, 0},
                                                                            {3, 0, 1},
                                                                            {5, 0, 1},
                                                                            {5, 0, 2},
                                                                            {6, 3, 0},
                                                                            {12, 0, 0},
                                                                            {12, 3, 0},
                                                                            {12, 0, 1},
                                                                            {12, 3, 5},
                                                                            {24, 0, 0},
                                                                            {60, 0, 0},
                                                                            {60, 3, 0},
                                                                            {60, 0, 20}})
            QTest::addRow("%d-nodes-%d-zones-%d-cut", nodes, zones, cutOff) << nodes << zones << cutOff;
    }

    void nodesStandApartInsideTheRing()
    {
        QFETCH(int, nodes);
        QFETCH(int, zones);
        QFETCH(int, cutOff);
        ClusterSnapshot snapshot = clusterOf(nodes, zones, cutOff);
        snapshot.members.first().hints.insert(snapshot.members.last().name, nodes > 1 ? 12 : 0);
        snapshot.members.last().reachable = nodes < 5;
        ShownScene shown(snapshot);
        shown.view.setMarks({.key = MarkedKey{u"cart:4711"_s, Position{0x6000'0000'0000'0000}}, .node = {}});
        keepScreenshot(shown.view, u"scene-"_s + QLatin1String(QTest::currentDataTag()));
        const SceneGeometry& places = shown.view.places();
        const QList<QPointF> centres = places.centres.values();
        QCOMPARE(centres.size(), nodes);
        QVERIFY2(places.radius >= 11, "a name needs so much room");
        QCOMPARE(places.tears.isEmpty(), cutOff == 0);
        for (qsizetype i = 0; i < centres.size(); ++i) {
            QVERIFY(QLineF(centres.at(i), places.layout.ring.centre).length() + places.radius <
                    places.layout.ring.inner);
            for (qsizetype other = 0; other < i; ++other)
                QVERIFY(QLineF(centres.at(i), centres.at(other)).length() > 2 * places.radius);
        }
        for (const QLineF& tear : places.tears) {
            for (int percent = 0; percent <= 100; ++percent)
                QCOMPARE(places.nodeAt(tear.pointAt(percent / 100.0)), QString());
        }
        if (places.tears.size() != 1)
            return;
        QStringList parted = nodesCutOff(shown.view.scene(), places, places.tears.first());
        parted.sort();
        QVERIFY(std::ranges::count(shown.view.scene().sides, parted, &SceneSide::members) == 1);
    }

    void aSplitBetweenNeighboursMovesNoCard()
    {
        for (const int nodes : {2, 3, 5, 6, 12}) {
            const ShownScene whole(clusterOf(nodes));
            QVERIFY(whole.view.places().hasCards());
            for (int cutOff = 1; cutOff < nodes; ++cutOff)
                QCOMPARE(ShownScene(clusterOf(nodes, 0, cutOff)).view.places().centres,
                         whole.view.places().centres);
        }
    }

    void eachSideSaysWhatItCanDo()
    {
        const ClusterScene scene = sceneOf(sample::facts(clusterOf(5, 0, 1)));
        QCOMPARE(scene.ring.headline, u"The network is split"_s);
        QCOMPARE(scene.ring.lines.first().text, u"Only one side has a write quorum."_s);
        QCOMPARE(scene.sides.at(0).statement.first().text, u"Writes: every key"_s);
        QCOMPARE(scene.sides.at(1).members, QStringList{u"n1"_s});
        QCOMPARE(scene.sides.at(1).statement.first().text, u"Writes: no key at W=2"_s);
        QCOMPARE(scene.sides.at(0).statement.at(1).text, u"Reads: every key"_s);
        QCOMPARE(sceneOf(sample::facts(clusterOf(5, 0, 2))).sides.at(0).statement.at(1).text,
                 u"Reads: every stored key"_s);
    }

    void twoDeadNodesPromiseOnlyStoredKeys()
    {
        ClusterSnapshot cluster = clusterOf(5);
        cluster.members[0].reachable = cluster.members[1].reachable = false;
        QCOMPARE(sceneOf(sample::facts(cluster)).ring.lines.first().text,
                 u"Stored keys are served, but reads of absent keys may fail."_s);
    }

    void theLensMakesThePreferenceListReadable()
    {
        constexpr double least = 0.02;
        ClusterSnapshot snapshot = clusterOf(60, 3);
        for (int slot = 0; slot < slotCount; slot += 997) {
            const Slot key{static_cast<quint16>(slot)};
            ClusterSnapshot damaged = snapshot;
            damaged.members[ClusterRing(snapshot).primaries(key).first()].reachable = false;
            const RingPicture picture = ringPicture(sample::facts(damaged));
            const RingViewport lens = lensFor(picture, key, least);
            const QList<KeyStop> stops = keyStops(picture, key);
            QCOMPARE(stops.size(), 4);
            QCOMPARE(std::ranges::count(stops, 0, &KeyStop::place), 1);
            const MarkedKey strict{
                .label = {}, .position = Position{quint64{key.value} << 48}, .isStrict = true};
            QCOMPARE(keyStops(picture, strict).size(), 3);
            for (const KeyStop& stop : stops) {
                const TurnSpan places = lens.placesOf(turnsOf(picture.spans.at(stop.span).range)).first();
                QVERIFY(places.length > least * 0.999);
                QCOMPARE(picture.spanAt(slotAtTurn(lens.turnAt(places.middle()).value_or(0))), stop.span);
            }
        }
    }

    void aPlayKeepsTheOrderOfItsTrace()
    {
        const ScenePlay play = playOf(failoverWrite(), ScenePlay::Weight::Whole);
        QCOMPARE(waysOf(play).join(u' '), u">n1 n1>n5 n5xn3 n5>n2 n5>n4 n2>n5 n5>n1 n4>n5 n1>"_s);
        QCOMPARE(play.answersMs.size(), 2);
        QVERIFY(play.lastFlightMs() > 1500 && play.lastFlightMs() < 3000);
        QCOMPARE(
            play.sentence.text,
            u"n5 and n2 have stored the write of cart:4711, so it is acknowledged after 3.1 ms. n4 keeps a hint until n3 is back."_s);
    }

    void aFailedQuorumIsSaidAtTheCoordinator()
    {
        Timeline failed = failoverWrite();
        failed.request.outcome = RequestTrace::Outcome::Failed;
        failed.request.error = u"The quorum was not met: 2 of 3 replicas had to answer; 1 did (n5)."_s;
        failed.request.steps = failed.request.steps.mid(0, 4)
                               << step(3, TraceEvent::Missing, u"n2"_s) << step(3, TraceEvent::Failed);
        const ScenePlay play = playOf(failed, ScenePlay::Weight::Whole);
        QCOMPARE(waysOf(play).join(u' '), u">n1 n1>n5 n5xn3 n5xn2 n5>n1 n1>"_s);
        QCOMPARE(play.flights.last().kind, Flight::Kind::Failure);
        QCOMPARE(play.notes.last().words, (RingLine{u"✕ 1 of 2 needed, 3.1 ms"_s, Health::Bad}));
        QCOMPARE(
            play.sentence,
            (RingLine{
                u"The write of cart:4711 failed: it needs 2 nodes, and n2 and n3 did not answer. The copy on n5 stays, and may spread."_s,
                Health::Bad}));
    }

    void aFailureWithEnoughAnswersNamesWhatWasMissing_data()
    {
        QTest::addColumn<QString>("error");
        QTest::addColumn<QString>("note");
        QTest::addColumn<QString>("reason");
        QTest::newRow("no proof")
            << u"No value was found, but too few primaries answered to prove that the key does not exist."_s
            << u"1 of 2 primaries"_s
            << u"no value was found. It takes 2 primaries to prove that there is none, and n2 and n3 did not answer. n4 is only a fallback."_s;
        QTest::newRow("PR")
            << u"The quorum was not met: the request asks for more primaries."_s << u"too few primaries"_s
            << u"it asks for more primaries, and n2 and n3 did not answer. n4 is only a fallback."_s;
        QTest::newRow("no quorum's fault")
            << u"The key is too large."_s << u"failed"_s << u"The key is too large."_s;
    }

    void aFailureWithEnoughAnswersNamesWhatWasMissing()
    {
        QFETCH(QString, error);
        QFETCH(QString, note);
        QFETCH(QString, reason);
        const ScenePlay play = playOf(emptyReadWithFallback(error), ScenePlay::Weight::Whole);
        QCOMPARE(play.notes.last().words.text, u"✕ %1, 3.1 ms"_s.arg(note));
        QCOMPARE(play.sentence.text, u"The read of cart:4711 failed: "_s + reason);
        QVERIFY2(play.validAnswers < play.needed, "the bar is not full");
    }

    void otherRulesCannotProveAbsenceWithFallbacks()
    {
        const Timeline read = emptyReadWithFallback(u"Failed."_s);
        QCOMPARE(redecide(read, {2, true, {}}).verdict, Redecision::Verdict::Refused);
        QCOMPARE(redecide(read, {1, true, {}}).verdict, Redecision::Verdict::Answered);
    }

    void exactlyTheSlotsThatChangeTheirOwnerMove()
    {
        const RingPicture before = ringPicture(sample::facts(clusterOf(4)));
        const RingPicture now = ringPicture(sample::facts(clusterOf(5)));
        const auto ownerIn = [](const RingPicture& picture, Slot slot) {
            return picture.members.at(picture.spans.at(picture.spanAt(slot)).member).name;
        };
        int changed = 0;
        for (int value = 0; value < slotCount; ++value) {
            const Slot slot{static_cast<quint16>(value)};
            changed += ownerIn(before, slot) != ownerIn(now, slot) ? 1 : 0;
        }
        int moved = 0;
        for (const RangeMove& move : rangesPlay(before, now).moves) {
            moved += move.range.slots();
            for (const Slot slot : {move.range.first, move.range.last})
                QVERIFY(move.from == ownerIn(before, slot) && move.to == ownerIn(now, slot));
        }
        QVERIFY(changed > 0);
        QCOMPARE(moved, changed);
        QVERIFY(rangesPlay(now, now).moves.isEmpty() && rangesPlay({}, now).moves.isEmpty());
    }

    void timeCanBePausedAndTurnedBack()
    {
        qint64 now = 0;
        ScenePlayer player([&] { return now; });
        player.show(headed(u"first"_s));
        now = 1000;
        player.setPaused(true);
        now = 5000;
        player.show(headed(u"second"_s));
        QCOMPARE(player.scene().ring.headline, u"first"_s);
        player.goLive();
        QCOMPARE(player.scene().ring.headline, u"second"_s);
        player.goTo(4000);
        QCOMPARE(player.scene().ring.headline, u"first"_s);
        now = 6000;
        player.advance();
        QCOMPARE(player.scene().ring.headline, u"second"_s);
        QVERIFY(!player.isLive());
    }

    void aSlowedPictureCatchesUp()
    {
        qint64 now = 0;
        ScenePlayer player([&] { return now; });
        player.setWatched(true);
        player.setSpeed(0.25);
        player.play(playOf(failoverWrite(), ScenePlay::Weight::Whole));
        for (; now < 4000; player.advance())
            now += 20;
        QCOMPARE(player.shownMs(), 1000);
        QVERIFY(!player.isLive());
        for (; now < 15'000; player.advance())
            now += 20;
        QCOMPARE(player.shownMs(), now);
    }

    void theUsersRequestWaitsOnlyForTheUsers()
    {
        ScenePlay play = playOf(failoverWrite(), ScenePlay::Weight::Whole);
        SceneHistory history;
        history.add(play, 0);
        play.client = u"Alice"_s;
        history.add(play, 10);
        history.add(play, 20);
        QCOMPARE(history.marks().at(1).atMs, 10);
        QVERIFY(history.marks().at(2).atMs > play.lastFlightMs());
    }

    void aMessagePassesTheNodesBetweenItsEnds()
    {
        const ClusterScene scene = sceneOf(sample::facts(clusterOf(5)));
        const SceneGeometry places = SceneGeometry::of(scene, RingLayout::fitting(laptop));
        for (const ShownNode& node : scene.nodes) {
            const SceneWay way = places.way({}, node.name, places.layout.client).value_or(SceneWay());
            QVERIFY(way.line.length() > 0);
            for (int step = 0; step <= 100; ++step)
                QCOMPARE(places.nodeAt(way.at(step / 100.0)), QString());
        }
    }

    void theHistoryIsBounded()
    {
        SceneHistory history;
        constexpr qint64 hourMs = 3'600'000;
        for (qint64 ms = 0; ms <= hourMs; ms += 1000) {
            history.add(headed(QString::number(ms)), ms);
            history.add(SceneMark{QString::number(ms), {}, ms});
        }
        QCOMPARE(history.sceneAt(0).ring.headline, QString::number(hourMs - SceneHistory::keptMs));
        QCOMPARE(history.marks().front().atMs, hourMs - SceneHistory::keptMs);
    }

    void newsNameWhatHasChanged()
    {
        const auto labels = [](const ClusterSnapshot& before, const ClusterSnapshot& now) {
            QStringList all;
            for (const SceneMark& mark :
                 newsBetween(sceneOf(sample::facts(before)), sceneOf(sample::facts(now))))
                all.append(mark.label);
            return all.join(u',');
        };
        ClusterSnapshot dead = clusterOf(5);
        dead.members.first().reachable = false;
        QCOMPARE(labels(clusterOf(5), dead), u"n1 down"_s);
        QCOMPARE(labels(dead, clusterOf(5)), u"n1 up"_s);
        QCOMPARE(labels(clusterOf(5), clusterOf(5, 0, 1)), u"split"_s);
        QCOMPARE(labels(clusterOf(5, 0, 1), clusterOf(5)), u"healed"_s);
        QCOMPARE(labels(clusterOf(5, 0, 1), dead), u"n1 down"_s);
    }

    void aDrawnLineAsksForACut()
    {
        ShownScene shown(clusterOf(5));
        const QSignalSpy cuts(&shown.view, &SceneView::cutAsked);
        const QSignalSpy cleared(&shown.view, &SceneView::clearAsked);
        const auto drag = [&](QPoint from, QPoint to) {
            QTest::mousePress(&shown.view, Qt::LeftButton, {}, from);
            QTest::mouseMove(&shown.view, to);
            QTest::mouseRelease(&shown.view, Qt::LeftButton, {}, to);
        };
        drag({10, 4}, {800, 4});
        QVERIFY(cuts.isEmpty());
        drag((shown.at(u"n1"_s) + shown.at(u"n5"_s)) / 2, (shown.at(u"n2"_s) + shown.at(u"n3"_s)) / 2);
        QCOMPARE(cuts.value(0).value(0).toStringList(), QStringList({u"n1"_s, u"n2"_s}));
        QVERIFY(cleared.isEmpty());
    }

    void reducedMotionStandsStill()
    {
        ShownScene shown(clusterOf(5));
        ScenePlayer& player = shown.view.player();
        const auto pictureAfter = [&](qint64 began, int ms) {
            [&] { QTRY_VERIFY(player.nowMs() >= began + ms); }();
            player.goTo(began + ms);
            return shown.view.grab().toImage();
        };
        player.play(playOf(failoverWrite(), ScenePlay::Weight::Whole));
        player.setPaused(true);
        const qint64 began = player.history().marks().back().atMs;
        QVERIFY(pictureAfter(began, 100) != pictureAfter(began, 200));
        shown.theme.setMotionReduced(true);
        QCOMPARE(pictureAfter(began, 100), pictureAfter(began, 200));
        keepScreenshot(shown.view, u"scene-reduced-motion"_s);
    }
};

QTEST_MAIN(SceneTest)
#include "scene_test.moc"
