// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/dashboard/charts/chart_marks.h"

#include <QPainter>
#include <QSet>

#include <algorithm>
#include <cmath>

namespace ringmaster {

namespace {

constexpr double markSignSize = 9;
constexpr double markGap = 4;
constexpr double markLineHeight = 16;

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
    QSet<int> lines; // by their x
    painter.setFont(theme.font(FontRole::Secondary));
    for (const ChartMark& mark : marks) {
        const int x = static_cast<int>(xOfMark(mark, plot, span));
        painter.setPen(QPen(palette.faint, 1, Qt::DashLine));
        if (!lines.contains(x))
            painter.drawLine(QPointF(x + 0.5, markLineHeight), QPointF(x + 0.5, plot.bottom()));
        lines.insert(x);
        QRectF sign(0, 0, markSignSize, markSignSize);
        sign.moveCenter({x + 0.5, markLineHeight / 2});
        if (std::ranges::any_of(taken, [&](const QRectF& other) { return other.intersects(sign); }))
            continue;
        drawHealth(painter, sign, mark.sign, palette);
        const QRectF room = roomBeside(sign, taken, plot.right());
        const QString title =
            painter.fontMetrics().elidedText(mark.title, Qt::ElideRight, static_cast<int>(room.width()));
        QRectF words;
        painter.setPen(palette.secondary);
        if (taken.isEmpty() || title == mark.title)
            painter.drawText(room, room.left() < sign.left() ? Qt::AlignRight : Qt::AlignLeft, title, &words);
        taken.append(sign | words);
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
