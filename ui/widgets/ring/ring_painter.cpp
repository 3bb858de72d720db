// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/ring/ring_painter.h"

#include "ui/session/words.h"
#include "ui/widgets/ring/ring_band.h"
#include "ui/widgets/ring/ring_words.h"

#include <QCoreApplication>
#include <QPainter>

#include <algorithm>
#include <cmath>
#include <numbers>

namespace ringmaster {
namespace {

constexpr double badgeRadius = 9.5;
constexpr int quarters = 4;
constexpr double mostForName = 180; // of a key, in pixels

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

// Draws the headline, and as many lines below as fit.
void drawWords(QPainter& painter, const RingLayout& layout, const RingPicture& picture, const Theme& theme)
{
    const Palette& palette = theme.palette();
    const QRectF room = layout.words;
    const int side = layout.areWordsBeside ? Qt::AlignLeft : Qt::AlignHCenter;
    struct Block {
        QString text;
        QFont font;
        QColor colour;
        double height;
    };
    QList<Block> blocks;
    double total = 0;
    bool isFull = false;
    const auto add = [&](const QString& text, const QFont& font, const QColor& colour) {
        const QRectF box = QFontMetricsF(font).boundingRect(room, side | Qt::TextWordWrap, text);
        isFull = isFull || (!blocks.isEmpty() && total + box.height() > room.height());
        if (text.isEmpty() || isFull)
            return;
        blocks.append({text, font, colour, box.height() + 6});
        total += box.height() + 6;
    };
    add(picture.headline, theme.font(FontRole::Headline), palette.text);
    for (const RingLine& line : picture.lines) {
        const QColor colour = line.tone == Health::Bad       ? palette.badText
                              : line.tone == Health::Warning ? palette.warningText
                                                             : palette.secondary;
        add(line.text, theme.font(FontRole::Body), colour);
    }
    double top = layout.areWordsBeside ? room.top() : room.center().y() - total / 2;
    for (const Block& block : blocks) {
        painter.setFont(block.font);
        painter.setPen(block.colour);
        painter.drawText(QRectF(room.left(), top, room.width(), block.height),
                         side | Qt::AlignTop | Qt::TextWordWrap, block.text);
        top += block.height;
    }
}

QPainterPath sectorOfSpan(const RingGeometry& ring, const RingSpan& span, double grow = 0)
{
    QPainterPath path;
    for (const TurnSpan places : ring.view.placesOf(turnsOf(span.range)))
        path.addPath(ring.sector(places, grow));
    return path;
}

// Colours the ranges that matter on a quiet ring: those of the chosen node, and those of the key's replicas.
void drawLit(QPainter& painter, const RingGeometry& ring, const RingPicture& picture, const RingMarks& marks,
             const Palette& palette)
{
    const bool hovers = marks.hovered >= 0 && marks.hovered < picture.spans.size();
    const int lit = marks.member >= 0 ? marks.member : hovers ? picture.spans.at(marks.hovered).member : -1;
    for (const RingSpan& span : picture.spans) {
        if (span.member == lit)
            painter.fillPath(sectorOfSpan(ring, span), palette.node(picture.members.at(lit).hue));
    }
    if (!marks.key)
        return;
    for (const int member : marks.key->replicas) {
        if (const int span = picture.firstSpanOf(member, slotOf(marks.key->position)); span >= 0)
            painter.fillPath(sectorOfSpan(ring, picture.spans.at(span), 1),
                             palette.node(picture.members.at(member).hue));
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
    if (picture.isQuiet(ring.view))
        drawLit(painter, ring, picture, marks, palette);
    if (marks.member >= 0 && marks.member < picture.members.size())
        drawMemberArcs(painter, ring, picture, marks.member, palette);
    if (marks.hovered >= 0 && marks.hovered < picture.spans.size() && marks.hovered != marks.span)
        painter.strokePath(sectorOfSpan(ring, picture.spans.at(marks.hovered), 1.5), QPen(palette.text, 1.5));
    if (marks.span >= 0 && marks.span < picture.spans.size())
        painter.strokePath(sectorOfSpan(ring, picture.spans.at(marks.span), 3), QPen(palette.accent, 2.5));
}

// Returns the places of the badges 1, 2, 3, ...: first that of the key, then for each further replica the
// first range where it is met. Ends before the first replica that the view does not show.
QList<double> badgePlaces(const RingGeometry& ring, const RingPicture& picture, const MarkedKey& key)
{
    QList<double> places;
    for (const int member : key.replicas) {
        const int span = picture.firstSpanOf(member, slotOf(key.position));
        const bool here = span < 0 || span == picture.spanAt(slotOf(key.position));
        const std::optional<double> place =
            ring.view.placeOf(here ? turnOf(key.position) : turnsOf(picture.spans.at(span).range).middle());
        if (!place)
            break;
        places.append(*place);
    }
    return spread(places, (2 * badgeRadius + 4) / (2 * std::numbers::pi * ring.inner));
}

void drawBadge(QPainter& painter, QPointF at, int number, const RingLook& look, const Theme& theme)
{
    const Palette& palette = theme.palette();
    const QColor hue = palette.node(look.hue);
    painter.setPen(QPen(hue, 2, look.down ? Qt::DashLine : Qt::SolidLine));
    painter.setBrush(palette.panel);
    painter.drawEllipse(at, badgeRadius, badgeRadius);
    QFont font = theme.font(FontRole::Strong);
    font.setPixelSize(11);
    painter.setFont(font);
    painter.setPen(palette.text);
    const QRectF box(at.x() - badgeRadius, at.y() - badgeRadius, 2 * badgeRadius, 2 * badgeRadius);
    painter.drawText(box, Qt::AlignCenter, QString::number(number));
}

QString slotWords(const MarkedKey& key)
{
    return QCoreApplication::translate("RingPainter", "slot %1").arg(grouped(slotOf(key.position).value));
}

// Returns nothing if the view does not show the key.
std::optional<KeyLabel> labelOf(const MarkedKey& key, const RingLayout& layout, QSizeF area,
                                const Theme& theme)
{
    const std::optional<double> place = layout.ring.view.placeOf(turnOf(key.position));
    if (!place)
        return std::nullopt;
    const double name = QFontMetricsF(theme.font(FontRole::Strong)).horizontalAdvance(key.label);
    const double slot = QFontMetricsF(theme.font(FontRole::Secondary)).horizontalAdvance(slotWords(key));
    const QSizeF wished(std::max(std::min(name, mostForName), slot) + 2, 34);
    return placeKeyLabel(layout, *place, wished, QRectF(QPointF(), area).adjusted(8, 2, -8, -2));
}

void drawKeyLabel(QPainter& painter, const KeyLabel& label, const MarkedKey& key, const Theme& theme)
{
    const Palette& palette = theme.palette();
    painter.setPen(QPen(palette.text, 1.5));
    painter.drawLine(label.lineFrom, label.lineTo);
    const int side = label.leftward ? Qt::AlignRight : Qt::AlignLeft;
    painter.setFont(theme.font(FontRole::Strong));
    const QString name =
        QFontMetricsF(painter.font()).elidedText(key.label, Qt::ElideMiddle, label.text.width());
    painter.drawText(label.text, side | Qt::AlignTop | Qt::TextSingleLine, name);
    painter.setFont(theme.font(FontRole::Secondary));
    painter.setPen(palette.secondary);
    painter.drawText(label.text, side | Qt::AlignBottom | Qt::TextSingleLine, slotWords(key));
    painter.setPen(Qt::NoPen);
    painter.setBrush(palette.accent);
    painter.drawEllipse(label.lineTo, 5, 5);
}

void drawReplicas(QPainter& painter, const RingGeometry& ring, const RingPicture& picture,
                  const MarkedKey& key, const Theme& theme)
{
    const QList<double> places = badgePlaces(ring, picture, key);
    const double radius = ring.inner - 2;
    painter.setBrush(Qt::NoBrush);
    for (qsizetype i = 1; i < places.size(); ++i) {
        const RingLook& look = picture.members.at(key.replicas.at(i));
        painter.setPen(QPen(theme.palette().node(look.hue), 2, look.down ? Qt::DashLine : Qt::SolidLine));
        painter.drawPath(linkBetween(ring, places.first(), places.at(i), radius));
    }
    for (qsizetype i = 0; i < places.size(); ++i)
        drawBadge(painter, ring.at(places.at(i), radius), static_cast<int>(i) + 1,
                  picture.members.at(key.replicas.at(i)), theme);
}

// Returns the middle of the member's longest range in the view; empty if the view shows none.
std::optional<double> longestPlace(const RingViewport& view, const RingPicture& picture, int member)
{
    TurnSpan longest;
    for (const RingSpan& span : picture.spans) {
        if (span.member != member)
            continue;
        for (const TurnSpan places : view.placesOf(turnsOf(span.range)))
            longest = places.length > longest.length ? places : longest;
    }
    return longest.length > 0 ? std::optional(longest.middle()) : std::nullopt;
}

// Draws a dashed line from the sender to the receiver, in the receiver's colour. A dot inside the ring stands
// for a receiver without a range in the view, such as a node that joins.
void drawFlows(QPainter& painter, const RingGeometry& ring, const RingPicture& picture,
               const RingMarks& marks, const Theme& theme)
{
    const double radius = ring.inner - 4;
    const QPointF joining = ring.at(0.5, ring.inner * 0.72);
    for (const MarkedFlow& flow : marks.flows) {
        const std::optional<double> from = longestPlace(ring.view, picture, flow.from);
        if (!from || flow.to < 0 || flow.to >= picture.members.size())
            continue;
        const std::optional<double> to = longestPlace(ring.view, picture, flow.to);
        const RingLook& receiver = picture.members.at(flow.to);
        QPen pen(theme.palette().node(receiver.hue), 2.5, Qt::CustomDashLine, Qt::RoundCap);
        pen.setDashPattern({2, 3});
        pen.setDashOffset(-marks.flowed / pen.widthF());
        painter.setPen(pen);
        painter.setBrush(Qt::NoBrush);
        if (to) {
            painter.drawPath(linkBetween(ring, *from, *to, radius));
            continue;
        }
        painter.drawLine(ring.at(*from, radius), joining);
        painter.setPen(Qt::NoPen);
        painter.setBrush(theme.palette().node(receiver.hue));
        painter.drawEllipse(joining, 6, 6);
        painter.setFont(theme.font(FontRole::Strong));
        painter.setPen(theme.palette().text);
        painter.drawText(joining + QPointF(11, 5), receiver.name);
    }
}

} // namespace

void RingPainter::paint(QPainter& painter, const RingLayout& layout, QSizeF area, double pixelRatio,
                        const RingPicture& picture, const RingMarks& marks)
{
    const RingGeometry& ring = layout.ring;
    const CacheKey wanted{.members = picture.members,
                          .spans = picture.spans,
                          .density = picture.density,
                          .area = area,
                          .ring = ring,
                          .pixelRatio = pixelRatio,
                          .dark = m_theme.palette().dark};
    if (m_ring.isNull() || !(m_cached == wanted)) {
        m_ring = QPixmap((area * pixelRatio).toSize());
        m_ring.setDevicePixelRatio(pixelRatio);
        m_ring.fill(Qt::transparent);
        QPainter into(&m_ring);
        drawRingBand(into, ring, picture, m_theme);
        m_cached = wanted;
    }
    painter.drawPixmap(QPointF(), m_ring);
    painter.setRenderHint(QPainter::Antialiasing);
    drawPicked(painter, ring, picture, marks, m_theme.palette());
    drawFlows(painter, ring, picture, marks, m_theme);
    drawWords(painter, layout, picture, m_theme);
    std::optional<KeyLabel> label;
    if (marks.key && !picture.isEmpty())
        label = labelOf(*marks.key, layout, area, m_theme);
    drawScale(painter, ring, label, m_theme);
    if (!label)
        return;
    drawKeyLabel(painter, *label, *marks.key, m_theme);
    drawReplicas(painter, ring, picture, *marks.key, m_theme);
}

} // namespace ringmaster
