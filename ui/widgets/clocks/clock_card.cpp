// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/clocks/clock_card.h"

#include <QFontMetricsF>
#include <QPainter>

#include <algorithm>

namespace ringmaster {
namespace {

constexpr double leastHeadPixels = 9;
constexpr qsizetype mostCellsOfLongClock = 2;

QFont clockFont(const ClockPen& pen, double pixels)
{
    QFont font = pen.theme.font(FontRole::Strong);
    font.setPixelSize(qRound(pixels));
    font.setHintingPreference(QFont::PreferNoHinting);
    return font;
}

QFont countFont(const ClockPen& pen)
{
    return clockFont(pen, pen.side * 0.64);
}

TextCard headOf(const ClockCell& cell, const ClockPen& pen)
{
    const QFont font = clockFont(pen, std::max(leastHeadPixels, pen.side * 0.52));
    return TextCard::line(cell.head, {font, pen.theme.palette().secondary});
}

double cellWidth(const ClockCell& cell, const ClockPen& pen)
{
    const double text = QFontMetricsF(countFont(pen)).horizontalAdvance(QString(cell.widest, u'0'));
    return std::max({pen.side, text + pen.side / 2, headOf(cell, pen).size().width()});
}

TextCard drawnCell(const ClockCell& cell, const ClockPen& pen)
{
    const Palette& palette = pen.theme.palette();
    const QColor hue = cell.hue ? palette.node(*cell.hue) : palette.faint;
    const bool isZero = cell.count == 0;
    TextCard card;
    card.setGround({mixed(hue, palette.panel, isZero ? 0.12 : 0.36),
                    cell.isAhead ? QPen(palette.text, pen.side / 12) : QPen(Qt::NoPen), pen.side / 6});
    card.growTo({cellWidth(cell, pen), pen.side});
    card.addAround(TextCard::line(cell.text, {countFont(pen), isZero ? palette.secondary : palette.text}),
                   card.box().center());
    return card;
}

TextCard partOfLongClock(const ShownClock& clock, const ClockPen& pen)
{
    ShownClock shown = clock;
    shown.removeIf([](const ClockCell& cell) { return !cell.isAhead; });
    if (shown.isEmpty())
        shown.append(std::ranges::max(clock, {}, &ClockCell::count));
    QList<TextCard> parts;
    for (const ClockCell& cell : shown.mid(0, mostCellsOfLongClock))
        parts << headOf(cell, pen) << drawnCell(cell, pen);
    parts << TextCard::line(QChar(0x2026), {countFont(pen), pen.theme.palette().secondary});
    return TextCard::row(parts, pen.side / 6);
}

} // namespace

TextCard ClockPen::cells(const ShownClock& clock) const
{
    if (clock.size() > mostCells)
        return partOfLongClock(clock, *this);
    QList<TextCard> parts;
    for (const ClockCell& cell : clock)
        parts.append(drawnCell(cell, *this));
    return TextCard::row(parts, side / 8);
}

TextCard ClockPen::heads(const ShownClock& clock) const
{
    QList<TextCard> parts;
    for (const ClockCell& cell : clock.size() > mostCells ? ShownClock() : clock) {
        const TextCard head = headOf(cell, *this);
        TextCard& part = parts.emplaceBack();
        part.growTo({cellWidth(cell, *this), head.size().height()});
        part.addAround(head, part.box().center());
    }
    return TextCard::row(parts, side / 8);
}

TextCard ClockPen::stack(const QList<ShownClock>& clocks) const
{
    QList<TextCard> rows;
    for (const ShownClock& clock : clocks)
        rows.append(cells(clock));
    return TextCard::column({heads(clocks.first()), TextCard::column(rows, side / 6)}, 1);
}

void paintClocksIn(QPainter& painter, const QRectF& box, const QList<ShownClock>& clocks, const Theme& theme)
{
    constexpr qsizetype mostSideBySide = 4;
    const ClockPen pen{.theme = theme, .side = 16};
    TextCard card;
    for (qsizetype shown = std::min(clocks.size(), mostSideBySide); shown > 0; --shown) {
        QList<TextCard> parts;
        for (const ShownClock& clock : clocks.first(shown))
            parts.append(pen.cells(clock));
        if (shown < clocks.size())
            parts.append(TextCard::line(QStringLiteral("+%1").arg(clocks.size() - shown),
                                        {countFont(pen), theme.palette().secondary}));
        card = TextCard::row(parts, 8);
        if (card.size().width() <= box.width())
            break;
    }
    card.moveTo({box.left() + 1, box.center().y() - card.size().height() / 2});
    painter.save();
    painter.setClipRect(box.adjusted(0, 0, 2, 0), Qt::IntersectClip);
    painter.setRenderHint(QPainter::Antialiasing);
    card.paint(painter);
    painter.restore();
}

} // namespace ringmaster
