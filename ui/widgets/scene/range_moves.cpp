// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/scene/range_moves.h"

#include "ui/session/words.h"
#include "ui/widgets/scene/scene_painter.h"

#include <QCoreApplication>
#include <QEasingCurve>
#include <QPainter>
#include <QPainterPath>

#include <algorithm>
#include <set>

namespace ringmaster {
namespace {

constexpr int firstMoveMs = 600; // the ranges first stand out in the hues of their former owners
constexpr int lastMoveMs = 1800;
constexpr int oneMoveMs = 1000;
constexpr double movesFadeMs = 300;
constexpr qsizetype mostTies = 24; // more lines would hide the nodes

struct MoveText {
    Q_DECLARE_TR_FUNCTIONS(RangeMoves)
};

const RingLook& ownerAt(const RingPicture& picture, Slot slot)
{
    return picture.members.at(picture.spans.at(picture.spanAt(slot)).member);
}

QList<RangeMove> movesBetween(const RingPicture& before, const RingPicture& now)
{
    std::set<quint16> ends;
    for (const RingSpan& span : before.spans + now.spans)
        ends.insert(span.range.last.value);
    QList<RangeMove> moves;
    quint16 previous = *ends.rbegin();
    for (const quint16 end : ends) {
        const SlotRange range{Slot{static_cast<quint16>(previous + 1)}, Slot{end}};
        const RingLook& from = ownerAt(before, range.last);
        const RingLook& to = ownerAt(now, range.last);
        if (!moves.isEmpty() && moves.last().range.last.value == previous && moves.last().from == from.name &&
            moves.last().to == to.name)
            moves.last().range.last = range.last;
        else if (from.name != to.name)
            moves.append({.range = range, .from = from.name, .to = to.name, .fromHue = from.hue});
        previous = end;
    }
    return moves;
}

QString movesSentence(const QList<RangeMove>& moves)
{
    QStringList givers;
    QStringList takers;
    int movedSlots = 0;
    for (const RangeMove& move : moves) {
        givers.append(move.from);
        takers.append(move.to);
        movedSlots += move.range.slots();
    }
    for (QStringList* names : {&givers, &takers}) {
        names->removeDuplicates();
        names->sort();
    }
    return (moves.size() == 1 ? MoveText::tr("%1 range, %2 % of the ring, has moved from %3 to %4.")
                              : MoveText::tr("%1 ranges, %2 % of the ring, have moved from %3 to %4."))
        .arg(grouped(moves.size()), QString::number(100.0 * movedSlots / slotCount, 'f', 1),
             groupWords(givers), groupWords(takers));
}

// share: 0 at the former owner, 1 at the new one.
void paintTie(QPainter& painter, const SceneGeometry& geometry, const RangeMove& move, QPointF onRing,
              double share, const QColor& colour)
{
    const auto edgeOf = [&](const QString& node) {
        if (!geometry.centres.contains(node))
            return onRing;
        const QLineF toRing(geometry.centres.value(node), onRing);
        return toRing.pointAt(geometry.shareInside(toRing.p1(), {toRing}, 4));
    };
    const QPointF end = QLineF(edgeOf(move.from), edgeOf(move.to)).pointAt(share);
    painter.setPen(QPen(colour, 1.2));
    painter.drawLine(onRing, end);
    painter.setBrush(colour);
    const double radius = share > 0 && share < 1 ? 5.5 : 2.5;
    painter.drawEllipse(end, radius, radius);
}

} // namespace

ScenePlay rangesPlay(const RingPicture& before, const RingPicture& now)
{
    ScenePlay play;
    play.weight = ScenePlay::Weight::Aside;
    if (before.isEmpty() || now.isEmpty() || before.ring == now.ring)
        return play;
    play.moves = movesBetween(before, now);
    for (qsizetype i = 0; i < play.moves.size(); ++i) {
        RangeMove& move = play.moves[i];
        move.beginsMs = firstMoveMs + static_cast<int>((lastMoveMs - firstMoveMs) * i / play.moves.size());
        move.endsMs = move.beginsMs + oneMoveMs;
    }
    if (!play.moves.isEmpty())
        play.sentence = {movesSentence(play.moves), Health::Unknown};
    return play;
}

void paintRangeMoves(QPainter& painter, const SceneMoment& moment, const Playing& playing, const Theme& theme)
{
    const ScenePlay& play = *playing.play;
    const Palette& palette = theme.palette();
    const RingGeometry& ring = moment.geometry.layout.ring;
    const int ms = theme.isMotionReduced() ? play.lastFlightMs() : playing.ms;
    const QEasingCurve easing(QEasingCurve::InOutCubic);
    const qsizetype tieEvery = 1 + (play.moves.size() - 1) / mostTies;
    QPainterPath besideNodes;
    besideNodes.addRect(moment.geometry.layout.area);
    for (const ShownNode& node : moment.scene.nodes)
        besideNodes.addPath(moment.geometry.outlineOf(node.name, 1));
    painter.save();
    painter.setClipPath(besideNodes);
    painter.setOpacity(std::min(1.0, (play.lengthMs() - ms) / movesFadeMs));
    for (qsizetype i = 0; i < play.moves.size(); ++i) {
        const RangeMove& move = play.moves.at(i);
        const ShownNode* taker = moment.scene.node(move.to);
        if (taker == nullptr)
            continue;
        const double share = easing.valueForProgress(
            std::clamp(static_cast<double>(ms - move.beginsMs) / (move.endsMs - move.beginsMs), 0.0, 1.0));
        const QColor colour = mixed(palette.node(taker->hue), palette.node(move.fromHue), share);
        for (const TurnSpan places : ring.view.placesOf(turnsOf(move.range))) {
            painter.setPen(QPen(colour, 2));
            painter.setBrush(colour);
            painter.drawPath(ring.sector(places));
            if (i % tieEvery == 0)
                paintTie(painter, moment.geometry, move, ring.at(places.middle(), ring.inner), share, colour);
        }
    }
    painter.restore();
    paintCards(painter, moment.labels);
}

} // namespace ringmaster
