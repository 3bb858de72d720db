// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/ring/ring_band.h"

#include <QPainter>

#include <algorithm>

namespace ringmaster {
namespace {

constexpr double hatchPitch = 6;       // pixels along the outer edge
constexpr double leastForHairline = 3; // the line would cover a shorter span completely
constexpr double ownerNameInset = 10;  // from the inner edge to the middle of a name
constexpr double leastForName = 14;    // pixels along the outer edge

// The visible part of a span.
struct BandPiece {
    TurnSpan places;
    const RingLook* owner = nullptr;
    bool isPale = false;
};

// On a quiet ring only the strong spans and those of dead nodes are returned.
QList<BandPiece> colouredPieces(const RingViewport& view, const RingPicture& picture, const QList<int>& shown,
                                const QList<int>& strong)
{
    const bool isQuiet = picture.isQuiet(view);
    QList<BandPiece> pieces;
    for (const int index : shown) {
        const RingSpan& span = picture.spans.at(index);
        const RingLook& owner = picture.members.at(span.member);
        const bool isStrong = strong.contains(index);
        if (isQuiet && !owner.down && !isStrong)
            continue;
        for (const TurnSpan places : view.placesOf(turnsOf(span.range)))
            pieces.append({places, &owner, !strong.isEmpty() && !isStrong});
    }
    return pieces;
}

void hatch(QPainter& painter, const RingGeometry& ring, TurnSpan span, const QColor& hue)
{
    const int lines = std::max(1, static_cast<int>(ring.outerLength(span) / hatchPitch));
    painter.setPen(QPen(hue, 1.1));
    for (int line = 0; line < lines; ++line) {
        const double place = span.from + span.length * (line + 0.5) / lines;
        painter.drawLine(ring.at(place, ring.inner + 1), ring.at(place, ring.outer - 1));
    }
}

// Draws ticks outside the ring, each as long as the part of the ring beside it is full.
void drawDensity(QPainter& painter, const RingGeometry& ring, const QList<double>& density,
                 const Palette& palette)
{
    painter.setPen(QPen(palette.faint, 1.2));
    for (qsizetype tick = 0; tick < density.size(); ++tick) {
        const double place = (static_cast<double>(tick) + 0.5) / static_cast<double>(density.size());
        if (const std::optional<double> turn = ring.view.turnAt(place)) {
            const double share = density.at(slotAtTurn(*turn).value * density.size() / slotCount);
            painter.drawLine(ring.at(place, ring.outer + 2), ring.at(place, ring.outer + 2 + 9 * share));
        }
    }
}

// Draws a line along the inner edge of the ranges whose keys cannot all be read and written. Neighbours share
// one line, because there may be tens of thousands.
void drawDenied(QPainter& painter, const RingGeometry& ring, const RingPicture& picture,
                const QList<int>& shown, const Palette& palette)
{
    const double pixel = 1 / ring.outerLength({0, 1});
    QList<TurnSpan> lines;
    for (const int index : shown) {
        const RingSpan& span = picture.spans.at(index);
        if (!span.isDenied)
            continue;
        for (const TurnSpan places : ring.view.placesOf(turnsOf(span.range))) {
            const double ahead = lines.isEmpty() ? -1 : places.from - lines.last().from;
            if (ahead >= 0 && ahead <= lines.last().length + pixel / 2)
                lines.last().length = ahead + places.length;
            else
                lines.append(places);
        }
    }
    const QPen pen(palette.bad, 4, Qt::SolidLine, Qt::FlatCap);
    for (const TurnSpan line : std::as_const(lines))
        painter.strokePath(ring.arc({line.from, std::max(line.length, pixel / 2)}, ring.inner - 5), pen);
}

void drawPiece(QPainter& painter, const RingGeometry& ring, const BandPiece& piece, const Palette& palette)
{
    const QColor hue = palette.node(piece.owner->hue);
    const double strength = piece.owner->down ? 0.12 : piece.isPale ? 0.5 : 0.9;
    painter.fillPath(ring.sector(piece.places), mixed(hue, palette.background, strength));
    if (piece.owner->down)
        hatch(painter, ring, piece.places, mixed(hue, palette.background, 0.7));
}

void drawBorders(QPainter& painter, const RingGeometry& ring, const QList<BandPiece>& pieces,
                 const Palette& palette)
{
    for (const auto& [places, owner, isPale] : pieces) {
        painter.setPen(QPen(palette.background, std::clamp(ring.outerLength(places) / 8, 1.0, 3.0)));
        if (ring.outerLength(places) >= leastForHairline && places.length < 1)
            painter.drawLine(ring.at(places.from, ring.inner - 1), ring.at(places.from, ring.outer + 1));
    }
}

// Writes the owner's name inside the ring beside each range that is long enough for it.
void drawOwnerNames(QPainter& painter, const RingGeometry& ring, const QList<BandPiece>& pieces,
                    const Theme& theme)
{
    QFont font = theme.font(FontRole::Secondary);
    font.setPixelSize(11);
    painter.setFont(font);
    painter.setPen(theme.palette().secondary);
    const double radius = ring.inner - ownerNameInset;
    for (const auto& [places, owner, isPale] : pieces) {
        const double room = ring.outerLength(places) * radius / ring.outer;
        if (room < leastForName || room < painter.fontMetrics().horizontalAdvance(owner->name) + 4)
            continue;
        const double middle = places.middle();
        const bool isBelow = middle > 0.25 && middle < 0.75; // the name would be upside down
        painter.save();
        painter.translate(ring.at(middle, radius));
        painter.rotate(middle * 360 + (isBelow ? 180 : 0));
        painter.drawText(QRectF(-room / 2, -ownerNameInset, room, 2 * ownerNameInset), Qt::AlignCenter,
                         owner->name);
        painter.restore();
    }
}

} // namespace

void drawRingBand(QPainter& painter, const RingGeometry& ring, const RingPicture& picture, const Theme& theme,
                  const QList<int>& strong)
{
    const Palette& palette = theme.palette();
    const QList<int> shown = picture.spansIn(ring.view);
    const bool isQuiet = picture.isQuiet(ring.view);
    painter.setRenderHint(QPainter::Antialiasing);
    drawDensity(painter, ring, picture.density, palette);
    drawDenied(painter, ring, picture, shown, palette);
    if (isQuiet || picture.isEmpty())
        painter.fillPath(ring.sector(ring.view.arc()),
                         isQuiet ? mixed(palette.faint, palette.background, 0.35) : palette.hairline);
    const QList<BandPiece> pieces = colouredPieces(ring.view, picture, shown, strong);
    for (const BandPiece& piece : pieces)
        drawPiece(painter, ring, piece, palette);
    if (isQuiet)
        return;
    drawBorders(painter, ring, pieces, palette);
    if (!ring.view.isWhole())
        drawOwnerNames(painter, ring, pieces, theme);
}

} // namespace ringmaster
