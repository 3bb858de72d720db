// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/dashboard/charts/chart_marks.h"

#include <QPainter>

#include <algorithm>
#include <cmath>

namespace ringmaster {

namespace {

constexpr double markSignSize = 9;
constexpr double markGap = 4;
constexpr double markLineHeight = 16;
constexpr double leastTitleWidth = 64;

double xOfMark(const ChartMark& mark, const QRectF& plot, TimeSpan span)
{
    const auto length = static_cast<double>(std::max<qint64>(span.length(), 1));
    return plot.left() + (static_cast<double>(mark.atMs - span.fromMs) / length * plot.width());
}

// Returns the wider of the free stretches at both sides of the sign.
QRectF roomBeside(const QRectF& sign, const QList<QRectF>& taken, double width)
{
    double left = 0;
    double right = width;
    for (const QRectF& other : taken) {
        if (other.right() <= sign.left())
            left = std::max(left, other.right() + (2 * markGap));
        else if (other.left() >= sign.right())
            right = std::min(right, other.left() - (2 * markGap));
    }
    if (sign.left() - left > right - sign.right())
        return {left, 0, sign.left() - markGap - left, markLineHeight};
    return {sign.right() + markGap, 0, right - sign.right() - markGap, markLineHeight};
}

} // namespace

void paintChartMarks(QPainter& painter, const QList<ChartMark>& marks, const QRectF& plot, TimeSpan span,
                     const Theme& theme)
{
    const Palette& palette = theme.palette();
    QList<QRectF> taken;
    QStringList titles; // of the first places in taken
    for (const ChartMark& mark : marks) {
        const double x = std::floor(xOfMark(mark, plot, span)) + 0.5;
        const QRectF sign(x - (markSignSize / 2), (markLineHeight - markSignSize) / 2, markSignSize,
                          markSignSize);
        if (std::ranges::any_of(taken, [&](const QRectF& other) { return other.intersects(sign); }))
            continue;
        painter.setPen(QPen(palette.faint, 1, Qt::DashLine));
        painter.drawLine(QPointF(x, markLineHeight), QPointF(x, plot.bottom()));
        drawHealth(painter, sign, mark.sign, palette);
        taken.append(sign);
        titles.append(mark.title);
    }
    painter.setFont(theme.font(FontRole::Secondary));
    painter.setPen(palette.secondary);
    for (qsizetype i = 0; i < titles.size(); ++i) {
        const QRectF sign = taken.at(i);
        const QRectF room = roomBeside(sign, taken, plot.right());
        if (room.width() < leastTitleWidth)
            continue;
        const QString title =
            painter.fontMetrics().elidedText(titles.at(i), Qt::ElideRight, static_cast<int>(room.width()));
        const Qt::Alignment side = room.left() < sign.left() ? Qt::AlignRight : Qt::AlignLeft;
        QRectF used;
        painter.drawText(room, static_cast<int>(side | Qt::AlignVCenter), title, &used);
        taken.append(used);
    }
}

QString markTitlesAt(double x, const QList<ChartMark>& marks, const QRectF& plot, TimeSpan span)
{
    QStringList titles;
    for (const ChartMark& mark : marks) {
        if (std::abs(xOfMark(mark, plot, span) - x) <= markSignSize)
            titles.append(mark.title);
    }
    titles.removeDuplicates();
    return titles.join(u'\n');
}

} // namespace ringmaster
