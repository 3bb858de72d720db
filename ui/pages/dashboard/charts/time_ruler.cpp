// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/dashboard/charts/time_ruler.h"

#include <QDateTime>
#include <QPainter>

#include <algorithm>
#include <cmath>

namespace ringmaster {

namespace {

constexpr int rulerHeight = 16;
constexpr int pixelsPerMark = 64;

} // namespace

TimeRuler::TimeRuler(const Theme& theme, int left, int right, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
    , m_left(left)
    , m_right(right)
{
    setFixedHeight(rulerHeight);
    connect(&theme, &Theme::changed, this, qOverload<>(&QWidget::update));
}

void TimeRuler::showSpan(TimeSpan span, std::optional<qint64> marker)
{
    m_span = span;
    m_marker = marker;
    update();
}

double TimeRuler::xOf(double ms) const
{
    const double share = (ms - static_cast<double>(m_span.fromMs)) / static_cast<double>(m_span.length());
    return m_left + share * (width() - m_left - m_right);
}

void TimeRuler::paintWords(QPainter& painter, double at, const QString& words) const
{
    const double half = painter.fontMetrics().horizontalAdvance(words) / 2.0 + 4;
    const double x = std::clamp(xOf(at), half, width() - half);
    const QRectF box(x - half, 0, 2 * half, height());
    painter.drawText(box, Qt::AlignCenter, words);
}

void TimeRuler::paintEvent(QPaintEvent*)
{
    if (m_span.length() <= 0)
        return;
    QPainter painter(this);
    const Palette& palette = m_theme.palette();
    painter.setFont(m_theme.font(FontRole::Secondary));
    painter.setPen(palette.secondary);
    const qint64 offsetMs = qint64{QDateTime::currentDateTime().offsetFromUtc()} * 1000;
    const int most = std::max(2, (width() - m_left - m_right) / pixelsPerMark);
    for (const AxisMark& mark : timeMarks(m_span, most, offsetMs)) {
        const bool isUnderMarker =
            m_marker && std::abs(xOf(mark.at) - xOf(static_cast<double>(*m_marker))) < 1.25 * pixelsPerMark;
        if (!isUnderMarker)
            paintWords(painter, mark.at, mark.words);
    }
    if (!m_marker)
        return;
    painter.setFont(m_theme.font(FontRole::Strong));
    painter.setPen(palette.accentText);
    paintWords(painter, static_cast<double>(*m_marker), markerWords(*m_marker));
}

} // namespace ringmaster
