// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/ring/ring_geometry.h"

#include <algorithm>
#include <cmath>
#include <numbers>

namespace ringmaster {
namespace {

constexpr double labelMargin = 44; // above and below the ring, for the key's dot and its two lines of text
constexpr double sideMargin = 58;  // left and right of the ring, for the numbers of the scale
constexpr double dotDistance = 16; // between a key's dot and the ring
constexpr double dotRadius = 5;
constexpr double aroundRing = 26; // of a RingLayout, for the key's dot and name
constexpr double wordsLeft = 20;
constexpr double leastWords = 112;
constexpr double mostWords = 220;
constexpr double wordsAbove = 48; // their height, if they are not beside the ring
constexpr QSizeF clientSize{68, 26};
constexpr double gap = 8;
constexpr double leastOuter = 60;
constexpr double band = 0.10; // width of the ring relative to its outer radius
constexpr double fullCircle = 2 * std::numbers::pi;

} // namespace

RingGeometry RingGeometry::fitting(const QRectF& area)
{
    RingGeometry ring;
    ring.centre = area.center();
    ring.outer =
        std::max(leastOuter, std::min(area.width() / 2 - sideMargin, area.height() / 2 - labelMargin));
    ring.inner = ring.outer - std::clamp(ring.outer * band, 12.0, 30.0);
    return ring;
}

QPointF RingGeometry::at(double place, double radius) const
{
    const double angle = place * fullCircle;
    return centre + QPointF(std::sin(angle), -std::cos(angle)) * radius;
}

QPainterPath RingGeometry::sector(TurnSpan span, double grow) const
{
    const double far = outer + grow;
    const double near = inner - grow;
    const QRectF outerBox(centre.x() - far, centre.y() - far, 2 * far, 2 * far);
    const QRectF innerBox(centre.x() - near, centre.y() - near, 2 * near, 2 * near);
    QPainterPath path;
    if (span.length >= 1) {
        path.addEllipse(outerBox);
        path.addEllipse(innerBox); // odd-even filling leaves the hole empty
        return path;
    }
    // Qt measures angles counter-clockwise from three o'clock.
    const double start = 90 - span.from * 360;
    const double sweep = -span.length * 360;
    path.arcMoveTo(outerBox, start);
    path.arcTo(outerBox, start, sweep);
    path.arcTo(innerBox, start + sweep, -sweep);
    path.closeSubpath();
    return path;
}

QPainterPath RingGeometry::arc(TurnSpan span, double radius) const
{
    const QRectF box(centre.x() - radius, centre.y() - radius, 2 * radius, 2 * radius);
    QPainterPath path;
    path.arcMoveTo(box, 90 - span.from * 360);
    path.arcTo(box, 90 - span.from * 360, -span.length * 360);
    return path;
}

double RingGeometry::outerLength(TurnSpan span) const
{
    return span.length * fullCircle * outer;
}

double RingGeometry::placeAt(QPointF point) const
{
    const QPointF offset = point - centre;
    return wrapped(std::atan2(offset.x(), -offset.y()) / fullCircle);
}

std::optional<Slot> RingGeometry::slotAt(QPointF point, double tolerance) const
{
    const QPointF offset = point - centre;
    const double radius = std::hypot(offset.x(), offset.y());
    if (radius < inner - tolerance || radius > outer + tolerance)
        return std::nullopt;
    const std::optional<double> turn = view.turnAt(placeAt(point));
    return turn ? std::optional(slotAtTurn(*turn)) : std::nullopt;
}

QRectF RingGeometry::hole() const
{
    const double half = inner * 0.70;
    return {centre.x() - half, centre.y() - half, 2 * half, 2 * half};
}

RingLayout RingLayout::fitting(const QRectF& area)
{
    constexpr double besideAt = 0.84; // of the radius: the words end where the circle reaches so far left
    RingLayout layout;
    layout.area = area;
    RingGeometry& ring = layout.ring;
    ring.centre = area.center();
    ring.outer = std::min(area.width(), area.height()) / 2 - aroundRing;
    const double width = area.width() / 2 - besideAt * ring.outer - wordsLeft - gap;
    layout.areWordsBeside = width >= leastWords;
    layout.client.setSize(clientSize);
    layout.client.moveBottomLeft(area.bottomLeft() + QPointF(gap, -gap / 2));
    if (layout.areWordsBeside) {
        const double below = width > mostWords + (1 - besideAt) * ring.outer ? 0.2 : 0.54;
        layout.words = {area.left() + wordsLeft, area.top() + gap, std::min(width, mostWords),
                        area.height() / 2 - below * ring.outer - gap};
    } else {
        layout.words = {area.left() + wordsLeft, area.top() + gap, area.width() - 2 * wordsLeft,
                        wordsAbove - gap};
        ring.centre.ry() += wordsAbove / 2;
        ring.outer =
            std::max(leastOuter, std::min(area.width(), area.height() - wordsAbove) / 2 - aroundRing);
    }
    ring.inner = ring.outer - std::clamp(ring.outer * 0.07, 10.0, 24.0);
    return layout;
}

QRectF scaleBox(const RingGeometry& geometry, int quarter, QSizeF size)
{
    const QPointF middle = geometry.at(quarter / 4.0, geometry.outer + 12);
    QRectF box(QPointF(), size);
    box.moveCenter(middle);
    if (quarter == 0)
        box.moveBottom(middle.y());
    else if (quarter == 1)
        box.moveLeft(middle.x() + 2);
    else if (quarter == 2)
        box.moveTop(middle.y());
    else
        box.moveRight(middle.x() - 2);
    return box;
}

QList<double> spread(QList<double> turns, double leastGap)
{
    for (qsizetype i = 1; i < turns.size(); ++i) {
        const double ahead = wrapped(turns[i] - turns[i - 1]);
        // More than half a circle ahead means behind: an earlier turn was moved past this one.
        if (ahead < leastGap || ahead > 1 - leastGap)
            turns[i] = wrapped(turns[i - 1] + leastGap);
    }
    return turns;
}

bool KeyLabel::covers(const QRectF& box) const
{
    const QRectF line = QRectF(lineFrom, lineTo).normalized();
    return text.intersects(box) ||
           line.adjusted(-dotRadius, -dotRadius, dotRadius, dotRadius).intersects(box);
}

KeyLabel placeKeyLabel(const RingGeometry& ring, double place, QSizeF name, LabelRoom& room)
{
    constexpr double reach = 96;
    const QPointF dot = ring.at(place, ring.outer + dotDistance);
    room.reserve(Disc{dot, dotRadius + 1});
    QList<LabelSpot> spots =
        spotsAround({dot, dotRadius + 5}, name, {wrapped(place) > 0.5 ? -1.0 : 1.0, 0}, reach);
    for (LabelSpot& spot : spots)
        spot.cost += Disc{ring.centre, ring.outer}.touches(spot.box) ? reach / 2 : 0;
    return {ring.at(place, ring.outer + 1), dot, room.place(spots).value_or(QRectF())};
}

} // namespace ringmaster
