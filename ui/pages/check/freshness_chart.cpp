// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/check/freshness_chart.h"

#include "ui/theme/row_painting.h"

#include <QKeyEvent>
#include <QPainter>

#include <array>
#include <cmath>

namespace ringmaster {

namespace {

// The times that can be chosen, in ms. They lie at equal distances.
constexpr std::array waitStops{0, 1, 2, 5, 10, 20, 50, 100, 200, 500, 1000};
constexpr int lastWaitStop = static_cast<int>(waitStops.size()) - 1;
constexpr int curvePointsPerStop = 12;

double waitAtStop(double stop)
{
    const auto before = std::min(static_cast<size_t>(stop), waitStops.size() - 2);
    return std::lerp(waitStops[before], waitStops[before + 1], stop - static_cast<double>(before));
}

} // namespace

FreshnessChart::FreshnessChart(const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
{
    setFocusPolicy(Qt::StrongFocus);
    setMinimumSize(320, 180);
    setCursor(Qt::PointingHandCursor);
    setAccessibleName(tr("Time since the write; Left and Right change it"));
    connect(&theme, &Theme::changed, this, qOverload<>(&QWidget::update));
}

void FreshnessChart::setData(std::optional<staleness::Forecast> forecast,
                             std::map<int, staleness::Measurement> measured)
{
    m_forecast = std::move(forecast);
    m_measured = std::move(measured);
    update();
}

int FreshnessChart::waitMs() const
{
    return waitStops[size_t(m_stop)];
}

void FreshnessChart::choose(int stop)
{
    const int wanted = std::clamp(stop, 0, lastWaitStop);
    if (std::exchange(m_stop, wanted) == wanted)
        return;
    update();
    Q_EMIT waitChanged();
}

void FreshnessChart::keyPressEvent(QKeyEvent* event)
{
    switch (event->key()) {
    case Qt::Key_Left:
        return choose(m_stop - 1);
    case Qt::Key_Right:
        return choose(m_stop + 1);
    case Qt::Key_Home:
        return choose(0);
    case Qt::Key_End:
        return choose(lastWaitStop);
    default:
        QWidget::keyPressEvent(event);
    }
}

void FreshnessChart::mousePressEvent(QMouseEvent* event)
{
    mouseMoveEvent(event);
}

void FreshnessChart::mouseMoveEvent(QMouseEvent* event)
{
    if (event->buttons() & Qt::LeftButton)
        choose(qRound((event->position().x() - plot().left()) / plot().width() * lastWaitStop));
}

QRectF FreshnessChart::plot() const
{
    return QRectF(rect()).adjusted(62, 12, -20, -48);
}

QPointF FreshnessChart::pointAt(double stop, double chance) const
{
    const QRectF box = plot();
    return {box.left() + box.width() * stop / lastWaitStop, box.bottom() - box.height() * chance};
}

void FreshnessChart::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    paintAxes(painter);
    const Palette& palette = m_theme.palette();
    painter.setPen(QPen(palette.accent, 1, Qt::DashLine));
    painter.drawLine(pointAt(m_stop, 0), pointAt(m_stop, 1));
    const QRectF handle(pointAt(m_stop, 0) + QPointF(-19, 5), QSizeF(38, 20));
    painter.setPen(hasFocus() ? QPen(palette.text, 2) : QPen(Qt::NoPen));
    painter.setBrush(palette.accent);
    painter.drawRoundedRect(handle, 6, 6);
    painter.setPen(palette.onAccent);
    painter.drawText(handle, Qt::AlignCenter, QString::number(waitMs()));
    paintForecast(painter);
    paintMeasured(painter);
}

void FreshnessChart::paintAxes(QPainter& painter) const
{
    const Palette& palette = m_theme.palette();
    painter.setFont(m_theme.font(FontRole::Secondary));
    for (const int percent : {0, 25, 50, 75, 100}) {
        const QPointF left = pointAt(0, percent / 100.0);
        painter.setPen(palette.hairline);
        painter.drawLine(left, pointAt(lastWaitStop, percent / 100.0));
        painter.setPen(palette.secondary);
        painter.drawText(QRectF(0, left.y() - 10, left.x() - 22, 20), Qt::AlignRight | Qt::AlignVCenter,
                         tr("%1 %").arg(percent));
    }
    const bool isNarrow = plot().width() / lastWaitStop < 36;
    for (int stop = 0; stop <= lastWaitStop; stop += isNarrow ? 2 : 1) {
        painter.drawText(QRectF(pointAt(stop, 0) + QPointF(-20, 5), QSizeF(40, 20)), Qt::AlignCenter,
                         QString::number(waitStops[size_t(stop)]));
    }
    paintCut(painter, QRect(0, height() - 20, width(), 20), Qt::AlignHCenter,
             tr("Milliseconds since the write. Line: predicted. Dots: measured."));
}

void FreshnessChart::paintForecast(QPainter& painter) const
{
    if (!m_forecast)
        return;
    QPolygonF line;
    for (int i = 0; i <= lastWaitStop * curvePointsPerStop; ++i) {
        const double stop = static_cast<double>(i) / curvePointsPerStop;
        line.append(pointAt(stop, m_forecast->freshChance(waitAtStop(stop))));
    }
    QColor tint = m_theme.palette().accent;
    tint.setAlphaF(0.08F);
    painter.setPen(Qt::NoPen);
    painter.setBrush(tint);
    painter.drawPolygon(QPolygonF(line) << pointAt(lastWaitStop, 0) << pointAt(0, 0));
    painter.setPen(QPen(m_theme.palette().accent, 2));
    painter.drawPolyline(line);
}

void FreshnessChart::paintMeasured(QPainter& painter) const
{
    const Palette& palette = m_theme.palette();
    for (int stop = 0; stop <= lastWaitStop; ++stop) {
        const auto found = m_measured.find(waitStops[size_t(stop)]);
        if (found == m_measured.end())
            continue;
        const staleness::Measurement& measured = found->second;
        painter.setPen(QPen(palette.text, 1.5));
        painter.drawLine(pointAt(stop, measured.interval().low), pointAt(stop, measured.interval().high));
        painter.setPen(QPen(palette.panel, 1.5));
        painter.setBrush(palette.text);
        painter.drawEllipse(pointAt(stop, measured.freshShare()), 4.5, 4.5);
    }
}

} // namespace ringmaster
