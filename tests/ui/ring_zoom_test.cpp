// SPDX-License-Identifier: GPL-3.0-or-later
// Zooming and panning the ring: the arithmetic, and the widget by mouse and keyboard.
#include "tests/ui/sample_cluster.h"
#include "tests/ui/screenshots.h"
#include "ui/widgets/ring/ring_widget.h"

#include <QSignalSpy>
#include <QTest>

using namespace ringmaster;

namespace {

bool isNear(std::optional<double> actual, double expected)
{
    return actual && std::abs(*actual - expected) < 1e-9;
}

// A ring of 1 000 nodes with 64 tokens each.
struct ShownRing {
    ShownRing()
    {
        theme.applyTo(&widget);
        widget.setPicture(ringPicture(sample::facts(sample::snapshot(1000, 64))));
        widget.resize(740, 520);
        widget.show();
    }
    QPoint pointAt(double place) const
    {
        const RingGeometry ring = widget.geometryNow();
        return ring.at(place, (ring.inner + ring.outer) / 2).toPoint();
    }
    int slotAt(QPoint point) const { return widget.geometryNow().slotAt(point).value().value; }
    void turnWheel(QPoint at, int notches)
    {
        QWheelEvent event(at, widget.mapToGlobal(at), {}, {0, notches * QWheelEvent::DefaultDeltasPerStep},
                          {}, {}, Qt::NoScrollPhase, false);
        QCoreApplication::sendEvent(&widget, &event);
    }

    Theme theme{ThemeMode::Light};
    RingWidget widget{theme};
};

} // namespace

class RingZoomTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void zoomingKeepsTheTurnAtItsPlace();
    void zoomingEndsAtSixteenSlotsAndAtTheWholeRing();
    void panningPassesSlotZero();
    void theVisibleSpansFillTheArc_data();
    void theVisibleSpansFillTheArc();
    void coloursReturnWhenFewRangesAreVisible();
    void theWheelZoomsAtThePointer();
    void draggingTurnsTheRingAndSelectsNothing();
    void keysZoomPanAndReturn();
    void aNewSelectionComesIntoView();
};

void RingZoomTest::zoomingKeepsTheTurnAtItsPlace()
{
    RingViewport view;
    for (const double factor : {2.0, 30.0, 0.25}) {
        view = view.zoomed(factor, 0.3);
        QVERIFY(isNear(view.turnAt(0.3), 0.3));
        QVERIFY(isNear(view.placeOf(0.3), 0.3));
    }
    QVERIFY(!view.placeOf(0.8));
    QVERIFY(!view.turnAt(0));
}

void RingZoomTest::zoomingEndsAtSixteenSlotsAndAtTheWholeRing()
{
    const RingViewport closest = RingViewport().zoomed(1e9, 0.5);
    QCOMPARE(closest.slots().slots(), 16);
    QCOMPARE(closest.panned(0.3).zoomed(1e-9, 0.2), RingViewport());
}

void RingZoomTest::panningPassesSlotZero()
{
    const RingViewport view = RingViewport().zoomed(64, 0).panned((1 - RingViewport::opening) / 2);
    QCOMPARE(view.slots().first.value, slotCount - 512);
    QCOMPARE(view.slots().last.value, 511);
    QCOMPARE(RingViewport().panned(0.25), RingViewport());
}

void RingZoomTest::theVisibleSpansFillTheArc_data()
{
    QTest::addColumn<int>("nodes");
    QTest::addColumn<int>("tokensEach");
    QTest::newRow("one token") << 1 << 1;
    QTest::newRow("three tokens") << 3 << 1;
    QTest::newRow("192 tokens") << 3 << 64;
}

void RingZoomTest::theVisibleSpansFillTheArc()
{
    QFETCH(int, nodes);
    QFETCH(int, tokensEach);
    const RingPicture picture = ringPicture(sample::facts(sample::snapshot(nodes, tokensEach)));
    for (const double zoom : {1.0, 1.01, 1.5, 40.0, RingViewport::mostZoom}) {
        for (int step = 0; step < 50; ++step) {
            const RingViewport view = RingViewport().zoomed(zoom, 0.5).panned(step * zoom / 50);
            double filled = 0;
            for (const int span : picture.spansIn(view)) {
                for (const TurnSpan places : view.placesOf(turnsOf(picture.spans.at(span).range)))
                    filled += places.length;
            }
            QVERIFY2(isNear(filled, view.arc().length),
                     qPrintable(QStringLiteral("zoom %1, step %2").arg(zoom).arg(step)));
        }
    }
}

void RingZoomTest::coloursReturnWhenFewRangesAreVisible()
{
    const RingPicture picture = ringPicture(sample::facts(sample::snapshot(60, 64)));
    QVERIFY(picture.isQuiet(RingViewport().zoomed(4, 0.5)));
    QVERIFY(!picture.isQuiet(RingViewport().zoomed(16, 0.5)));
}

void RingZoomTest::theWheelZoomsAtThePointer()
{
    ShownRing ring;
    const QPoint pointer = ring.pointAt(0.3);
    const int slot = ring.slotAt(pointer);
    ring.turnWheel(pointer, 33);
    QVERIFY(ring.widget.view().zoom() > 1000);
    QCOMPARE(ring.slotAt(pointer), slot);
    keepScreenshot(ring.widget, QStringLiteral("ring-zoomed"));
    const QSignalSpy asked(&ring.widget, &RingWidget::rangeAsked);
    QTest::mouseClick(&ring.widget, Qt::LeftButton, {}, pointer);
    const RingPicture& picture = ring.widget.picture();
    QCOMPARE(asked.value(0).value(0).value<Slot>(),
             picture.spans.at(picture.spanAt(Slot{quint16(slot)})).range.last);
    ring.turnWheel(pointer, -33);
    QVERIFY(ring.widget.view().isWhole());
}

void RingZoomTest::draggingTurnsTheRingAndSelectsNothing()
{
    ShownRing ring;
    ring.turnWheel(ring.pointAt(0.5), 20);
    const int slot = ring.slotAt(ring.pointAt(0.25));
    const QSignalSpy asked(&ring.widget, &RingWidget::rangeAsked);
    QTest::mousePress(&ring.widget, Qt::LeftButton, {}, ring.pointAt(0.25));
    QTest::mouseMove(&ring.widget, ring.pointAt(0.6));
    QTest::mouseRelease(&ring.widget, Qt::LeftButton, {}, ring.pointAt(0.6));
    QCOMPARE(ring.slotAt(ring.pointAt(0.6)), slot);
    QVERIFY(asked.isEmpty());
}

void RingZoomTest::keysZoomPanAndReturn()
{
    ShownRing ring;
    QTest::keyClicks(&ring.widget, QStringLiteral("+++-"));
    QCOMPARE(ring.widget.view().slots().first.value, 24'576);
    QTest::keyClick(&ring.widget, Qt::Key_Right, Qt::ShiftModifier);
    QVERIFY(ring.widget.view().slots().first.value > 24'576);
    QVERIFY(ring.widget.accessibleDescription().contains(QStringLiteral("Zoomed in on slots")));
    QTest::keyClick(&ring.widget, Qt::Key_0);
    QVERIFY(ring.widget.view().isWhole());
}

void RingZoomTest::aNewSelectionComesIntoView()
{
    ShownRing ring;
    ring.turnWheel(ring.pointAt(0.5), 20);
    RingMarks marks;
    marks.span = 100;
    ring.widget.setMarks(marks);
    QVERIFY(ring.widget.picture().spansIn(ring.widget.view()).contains(100));
}

QTEST_MAIN(RingZoomTest)
#include "ring_zoom_test.moc"
