// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/ring/ring_geometry.h"

#include <algorithm>
#include <cmath>
#include <numbers>

namespace ringmaster {
namespace {

constexpr double labelMargin = 44; // above and below the ring, for the key's dot and its two lines of text
constexpr double sideMargin = 58;  // left and right of the ring, for the numbers of the scale
constexpr double dotDistance = 22; // between a key's dot and the ring
constexpr double dotRadius = 5;
constexpr double leastLabel = 70; // width of "slot 49 152"
constexpr QSizeF titleSize{176, 72};
constexpr double titleInset = 56;           // minimum distance from the top for a ring below the title
constexpr double leastForTitleBeside = 660; // width of the page from which the title fits beside the circle
constexpr double leastHole = 150;           // fits the longest headline and a line below
constexpr double wordsLeft = 24;            // the same as for the title
constexpr double leastWords = 104;
constexpr double mostWords = 220;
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
    RingLayout layout;
    layout.title = QRectF(area.topLeft(), titleSize);
    const double inset = area.width() < leastForTitleBeside ? titleInset : 0;
    layout.ring = RingGeometry::fitting(area.adjusted(0, inset, 0, 0));
    layout.words = layout.ring.hole();
    if (layout.words.width() >= leastHole)
        return layout;
    layout.areWordsBeside = true;
    layout.ring = RingGeometry::fitting(area.adjusted(wordsLeft + leastWords + gap, 0, 0, 0));
    const double ringWidth = 2 * (layout.ring.outer + sideMargin);
    const double width = std::min(mostWords, area.width() - wordsLeft - gap - ringWidth);
    layout.words = QRectF(QPointF(area.left() + wordsLeft, layout.title.bottom() + gap),
                          QPointF(area.left() + wordsLeft + width, area.bottom() - gap));
    layout.ring.centre.setX((layout.words.right() + gap + area.right()) / 2);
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

QPainterPath linkBetween(const RingGeometry& geometry, double fromTurn, double toTurn, double radius)
{
    double apart = wrapped(toTurn - fromTurn);
    double middle = fromTurn + apart / 2;
    if (apart > 0.5) {
        apart = 1 - apart;
        middle = toTurn + apart / 2;
    }
    const double dip = std::clamp(apart * fullCircle * radius * 0.9, 34.0, radius * 0.55);
    const QPointF control = geometry.at(middle, radius - dip);
    QPainterPath path(geometry.at(fromTurn, radius));
    path.quadTo(control, geometry.at(toTurn, radius));
    return path;
}

bool KeyLabel::covers(const QRectF& box) const
{
    const QRectF line = QRectF(lineFrom, lineTo).normalized();
    return text.intersects(box) ||
           line.adjusted(-dotRadius, -dotRadius, dotRadius, dotRadius).intersects(box);
}

namespace {

// Returns a box in the lower right corner, as wide as the ring and its dots permit.
QRectF cornerLabel(const RingGeometry& ring, QSizeF wished, const QRectF& area)
{
    const double top = area.bottom() - wished.height();
    const double reach = ring.outer + dotDistance + dotRadius;
    const double below = top - ring.centre.y();
    const double covered = below < reach ? std::sqrt(reach * reach - below * below) : 0;
    const double left = std::max(area.right() - wished.width(), ring.centre.x() + covered);
    return {QPointF(left, top), area.bottomRight()};
}

} // namespace

KeyLabel placeKeyLabel(const RingLayout& layout, double turn, QSizeF wished, const QRectF& area)
{
    KeyLabel label;
    label.lineFrom = layout.ring.at(turn, layout.ring.outer + 2);
    label.lineTo = layout.ring.at(turn, layout.ring.outer + dotDistance);
    label.leftward = wrapped(turn) > 0.5;
    const double top = std::clamp(label.lineTo.y() - wished.height() / 2, area.top(),
                                  std::max(area.top(), area.bottom() - wished.height()));
    const double toText = dotRadius + 5;
    QRectF room(QPointF(label.lineTo.x() + toText, top), QPointF(area.right(), top + wished.height()));
    if (label.leftward) {
        room.setLeft(area.left());
        room.setRight(label.lineTo.x() - toText);
        for (const QRectF& taken : {layout.title, layout.areWordsBeside ? layout.words : QRectF()}) {
            if (taken.top() < room.bottom() && taken.bottom() > room.top())
                room.setLeft(std::max(room.left(), taken.right() + gap));
        }
    }
    if (room.width() < std::min(leastLabel, wished.width())) {
        label.leftward = true;
        label.text = cornerLabel(layout.ring, wished, area);
        return label;
    }
    label.text = room;
    const double width = std::min(room.width(), wished.width());
    if (label.leftward)
        label.text.setLeft(room.right() - width);
    else
        label.text.setWidth(width);
    return label;
}

} // namespace ringmaster
