// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/ring/ring_painter.h"

#include "ui/session/words.h"
#include "ui/widgets/ring/key_stops.h"
#include "ui/widgets/ring/ring_band.h"
#include "ui/widgets/ring/ring_words.h"

#include <QCoreApplication>
#include <QPaintEngine>
#include <QPainter>

#include <algorithm>
#include <cmath>

namespace ringmaster {
namespace {

constexpr double badgeRadius = RingLabels::badgeRadius;
constexpr int quarters = 4;

// Draws the numbers of the slots at the quarters of the circle; the opening of a zoomed circle names both its
// ends. Omits a number that the key's label would cover.
void drawScale(QPainter& painter, const RingGeometry& ring, const std::optional<KeyLabel>& key,
               const Theme& theme)
{
    QFont font = theme.font(FontRole::Secondary);
    font.setPixelSize(11);
    painter.setFont(font);
    for (int quarter = 0; quarter < quarters; ++quarter) {
        const double place = quarter / static_cast<double>(quarters);
        const std::optional<double> turn = ring.view.turnAt(place);
        painter.setPen(QPen(theme.palette().faint, 1));
        if (turn)
            painter.drawLine(ring.at(place, ring.outer + 4), ring.at(place, ring.outer + 10));
        const QString words = turn ? grouped(slotAtTurn(*turn).value) : shownSlotsWords(ring.view);
        const QSizeF size(painter.fontMetrics().horizontalAdvance(words) + 2, painter.fontMetrics().height());
        const QRectF box = scaleBox(ring, quarter, size);
        if (key && key->covers(box))
            continue;
        painter.setPen(theme.palette().secondary);
        painter.drawText(box, Qt::AlignCenter, words);
    }
}

void drawWords(QPainter& painter, const RingLabels& labels, const RingPicture& picture, const Theme& theme)
{
    constexpr int flags = Qt::TextWordWrap | Qt::TextDontClip;
    painter.setFont(theme.font(FontRole::Headline));
    painter.setPen(theme.palette().text);
    painter.drawText(labels.headline, flags, picture.headline);
    painter.setFont(theme.font(FontRole::Secondary));
    for (qsizetype i = 0; i < labels.lines.size(); ++i) {
        painter.setPen(toneColour(picture.lines.at(i).tone, theme.palette()));
        painter.drawText(labels.lines.at(i), flags, picture.lines.at(i).text);
    }
}

QPainterPath sectorOfSpan(const RingGeometry& ring, const RingSpan& span, double grow = 0)
{
    QPainterPath path;
    for (const TurnSpan places : ring.view.placesOf(turnsOf(span.range)))
        path.addPath(ring.sector(places, grow));
    return path;
}

// Colours the ranges of one member on a quiet ring.
void drawLit(QPainter& painter, const RingGeometry& ring, const RingPicture& picture, int lit,
             const Palette& palette)
{
    if (!picture.isQuiet(ring.view))
        return;
    for (const RingSpan& span : picture.spans) {
        if (span.member == lit)
            painter.fillPath(sectorOfSpan(ring, span), palette.node(picture.members.at(lit).hue));
    }
}

// Draws a line outside the ring along each range of the member, at least as long as can be seen.
void drawMemberArcs(QPainter& painter, const RingGeometry& ring, const RingPicture& picture, int member,
                    const Palette& palette)
{
    const QPen pen(palette.node(picture.members.at(member).hue), 3, Qt::SolidLine, Qt::FlatCap);
    const double shortest = 1.5 / ring.outerLength({0, 1});
    for (const RingSpan& span : picture.spans) {
        if (span.member != member)
            continue;
        for (const TurnSpan places : ring.view.placesOf(turnsOf(span.range)))
            painter.strokePath(ring.arc({places.from, std::max(places.length, shortest)}, ring.outer + 5),
                               pen);
    }
}

void drawPicked(QPainter& painter, const RingGeometry& ring, const RingPicture& picture,
                const RingMarks& marks, const Palette& palette)
{
    if (const int member = picture.memberNamed(marks.node); member >= 0) {
        drawLit(painter, ring, picture, member, palette);
        drawMemberArcs(painter, ring, picture, member, palette);
    }
    if (marks.span >= 0 && marks.span < picture.spans.size())
        painter.strokePath(sectorOfSpan(ring, picture.spans.at(marks.span), 3), QPen(palette.accent, 2.5));
}

void drawBadge(QPainter& painter, QPointF at, const KeyStop& stop, const RingLook& look, const Theme& theme)
{
    const Palette& palette = theme.palette();
    painter.setPen(QPen(palette.node(look.hue), 2));
    painter.setBrush(palette.panel);
    painter.drawEllipse(at, badgeRadius, badgeRadius);
    if (look.down) {
        painter.setPen(QPen(palette.bad, 1.8, Qt::SolidLine, Qt::RoundCap));
        painter.drawLine(at + QPointF(-3.5, -3.5), at + QPointF(3.5, 3.5));
        painter.drawLine(at + QPointF(-3.5, 3.5), at + QPointF(3.5, -3.5));
        return;
    }
    QFont font = theme.font(FontRole::Strong);
    font.setPixelSize(11);
    painter.setFont(font);
    painter.setPen(palette.text);
    const QRectF box(at.x() - badgeRadius, at.y() - badgeRadius, 2 * badgeRadius, 2 * badgeRadius);
    painter.drawText(box, Qt::AlignCenter,
                     stop.place > 0
                         ? QString::number(stop.place)
                         : QCoreApplication::translate("RingPainter", "H", "a fallback keeps a hint"));
}

void drawBadges(QPainter& painter, const RingPicture& picture, const RingLabels& labels, const Theme& theme)
{
    for (qsizetype i = 0; i < labels.badges.size(); ++i) {
        const KeyStop& stop = labels.stops.at(i);
        drawBadge(painter, labels.badges.at(i), stop, picture.members.at(picture.spans.at(stop.span).member),
                  theme);
    }
}

void drawKeyLabel(QPainter& painter, const KeyLabel& label, const MarkedKey& key, const Theme& theme)
{
    const Palette& palette = theme.palette();
    painter.setPen(Qt::NoPen);
    painter.setBrush(palette.background);
    painter.drawRoundedRect(label.text.adjusted(-2, 0, 2, 0), 4, 4);
    painter.setPen(QPen(palette.text, 1.5));
    painter.drawLine(label.lineFrom, label.lineTo);
    if (!label.text.isNull() && !Disc{label.lineTo, 16}.touches(label.text))
        painter.drawLine(label.lineTo, nearestIn(label.text, label.lineTo));
    painter.setFont(theme.font(FontRole::Strong));
    painter.drawText(
        label.text, Qt::AlignCenter | Qt::TextSingleLine,
        QFontMetricsF(painter.font()).elidedText(key.label, Qt::ElideMiddle, label.text.width()));
    painter.setPen(Qt::NoPen);
    painter.setBrush(palette.accent);
    painter.drawEllipse(label.lineTo, 5, 5);
}

} // namespace

void RingPainter::paintBand(QPainter& painter, const RingLayout& layout, const RingPicture& picture,
                            const QList<KeyStop>& stops)
{
    const RingGeometry& ring = layout.ring;
    const double pixelRatio = painter.device()->devicePixelRatio();
    CacheKey wanted{.members = picture.members,
                    .spans = picture.spans,
                    .density = picture.density,
                    .strong = {},
                    .area = layout.area.size(),
                    .ring = ring,
                    .pixelRatio = pixelRatio,
                    .dark = m_theme.palette().dark};
    for (const KeyStop& stop : stops)
        wanted.strong.append(stop.span);
    if (painter.paintEngine()->type() != QPaintEngine::Raster) { // a file keeps the shapes
        painter.fillRect(layout.area, m_theme.palette().background);
        return drawRingBand(painter, ring, picture, m_theme, wanted.strong);
    }
    if (m_ring.isNull() || !(m_cached == wanted)) {
        m_ring = QPixmap((wanted.area * pixelRatio).toSize());
        m_ring.setDevicePixelRatio(pixelRatio);
        m_ring.fill(m_theme.palette().background);
        QPainter into(&m_ring);
        drawRingBand(into, ring, picture, m_theme, wanted.strong);
        m_cached = wanted;
    }
    painter.drawPixmap(QPointF(), m_ring);
}

void RingPainter::paint(QPainter& painter, const RingLayout& layout, const RingPicture& picture,
                        const RingMarks& marks, const RingLabels& labels,
                        const std::function<void()>& paintInside)
{
    const RingGeometry& ring = layout.ring;
    paintBand(painter, layout, picture, labels.stops);
    painter.setRenderHint(QPainter::Antialiasing);
    drawPicked(painter, ring, picture, marks, m_theme.palette());
    if (paintInside)
        paintInside();
    drawWords(painter, labels, picture, m_theme);
    if (!ring.view.isWhole())
        drawScale(painter, ring, labels.key, m_theme);
    if (labels.key)
        drawKeyLabel(painter, *labels.key, *marks.key, m_theme);
    drawBadges(painter, picture, labels, m_theme);
}

void RingPainter::paintHover(QPainter& painter, const RingGeometry& ring, const RingPicture& picture,
                             const RingMarks& marks, const RingLabels& labels) const
{
    if (marks.hovered < 0 || marks.hovered >= picture.spans.size())
        return;
    const RingSpan& span = picture.spans.at(marks.hovered);
    painter.setRenderHint(QPainter::Antialiasing);
    drawLit(painter, ring, picture, span.member, m_theme.palette());
    if (marks.hovered != marks.span)
        painter.strokePath(sectorOfSpan(ring, span, 1.5), QPen(m_theme.palette().text, 1.5));
    drawBadges(painter, picture, labels, m_theme);
}

} // namespace ringmaster
