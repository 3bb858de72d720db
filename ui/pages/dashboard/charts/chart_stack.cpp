// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/dashboard/charts/chart_stack.h"

#include <QDateTime>
#include <QKeyEvent>
#include <QPainter>
#include <QScrollArea>
#include <QScrollBar>
#include <QVBoxLayout>

#include <algorithm>

namespace ringmaster {

ChartStack::ChartStack(const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
    , m_scroll(new QScrollArea(this))
    , m_ruler(
          new TimeRuler(theme, ChartRow::wordsWidth + ChartCanvas::axisLeft, ChartCanvas::axisRight, this))
{
    setFocusPolicy(Qt::StrongFocus);
    setAccessibleName(tr("Charts"));
    auto* charts = new QWidget(this);
    auto* layout = new QVBoxLayout(charts);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0); // the grey bands are continuous
    for (const ChartSpec& spec : chartSpecs()) {
        auto* row = new ChartRow(spec, theme, charts);
        m_rows.append(row);
        layout->addWidget(row, 1);
        connect(row->canvas(), &ChartCanvas::pointed, this, [this](qint64 ms) { setMarker(ms); });
        connect(row->canvas(), &ChartCanvas::left, this, [this] { setMarker(std::nullopt); });
        connect(row->canvas(), &ChartCanvas::chosen, this, &ChartStack::chosen);
    }
    m_scroll->setWidget(charts);
    m_scroll->setWidgetResizable(true);
    m_scroll->setFrameShape(QFrame::NoFrame);
    m_scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_scroll->setFocusPolicy(Qt::NoFocus);
    charts->installEventFilter(this);
    auto* whole = new QVBoxLayout(this);
    whole->setContentsMargins(4, 4, 4, 2);
    whole->setSpacing(0);
    whole->addWidget(m_scroll, 1);
    whole->addWidget(m_ruler);
}

// The axis is as wide as the charts, which a scroll bar makes narrower.
bool ChartStack::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() == QEvent::Resize)
        m_ruler->setMaximumWidth(m_scroll->widget()->width());
    return QWidget::eventFilter(watched, event);
}

QPixmap ChartStack::picture() const
{
    QWidget* charts = m_scroll->widget();
    QPixmap picture(QSize(charts->width(), charts->height() + m_ruler->height()) * devicePixelRatioF());
    picture.setDevicePixelRatio(devicePixelRatioF());
    picture.fill(m_theme.palette().background);
    QPainter painter(&picture);
    charts->render(&painter, {}, {}, DrawChildren);
    m_ruler->render(&painter, {0, charts->height()}, {}, DrawChildren);
    return picture;
}

void ChartStack::showContent(const ChartContent& content)
{
    m_content = content;
    m_visible = content.visiblePoints();
    if (m_marker && (*m_marker < content.span.fromMs || *m_marker > content.span.toMs))
        m_marker.reset();
    for (ChartRow* row : m_rows)
        row->canvas()->showContent(m_content);
    showMarker();
}

void ChartStack::setMarker(std::optional<qint64> ms)
{
    if (ms == m_marker)
        return;
    m_marker = ms;
    showMarker();
    // Screen readers say a change: the values of a chosen moment, but not those of every second.
    QStringList words;
    if (m_marker)
        words.append(QDateTime::fromMSecsSinceEpoch(*m_marker).toString(QStringLiteral("HH:mm:ss")));
    for (const ChartRow* row : std::as_const(m_rows))
        words.append(row->words());
    setAccessibleDescription(words.join(QStringLiteral(", ")));
}

void ChartStack::showMarker()
{
    for (ChartRow* row : m_rows)
        row->showMarker(m_visible, m_content.isOneNode, m_marker);
    m_ruler->showSpan(m_content.span, m_marker);
}

// Moves the marker to the end of a point's time. Without a marker it begins at the last point. Beyond the
// ends of the visible time, the time moves along.
void ChartStack::step(int points)
{
    const auto isVisible = [this](const FigurePoint& point) {
        return point.span.toMs >= m_content.span.fromMs && point.span.toMs <= m_content.span.toMs;
    };
    QList<qint64> moments;
    for (const FigurePoint& point : std::as_const(m_content.points)) {
        if (isVisible(point))
            moments.append(point.span.toMs);
    }
    if (moments.isEmpty())
        return;
    const qint64 now = m_marker.value_or(moments.last());
    const auto at = std::lower_bound(moments.begin(), moments.end(), now) - moments.begin();
    const bool hasEarlier = m_content.points.first().span.toMs < moments.first();
    const bool hasLater = m_content.points.last().span.toMs > moments.last();
    const qint64 quarter = m_content.span.length() / 4;
    if (at + points < 0 && hasEarlier)
        Q_EMIT chosen({m_content.span.fromMs - quarter, m_content.span.toMs - quarter});
    else if (at + points >= moments.size() && hasLater)
        Q_EMIT chosen({m_content.span.fromMs + quarter, m_content.span.toMs + quarter});
    else
        setMarker(moments.at(std::clamp<qsizetype>(at + points, 0, moments.size() - 1)));
}

void ChartStack::keyPressEvent(QKeyEvent* event)
{
    constexpr int farSteps = 10;
    showFocus(true);
    const int steps = event->modifiers().testFlag(Qt::ShiftModifier) ? farSteps : 1;
    if (event->key() == Qt::Key_Left)
        step(-steps);
    else if (event->key() == Qt::Key_Right)
        step(steps);
    else if (event->key() == Qt::Key_Escape && m_marker)
        setMarker(std::nullopt);
    else if (event->key() == Qt::Key_Up || event->key() == Qt::Key_PageUp)
        m_scroll->verticalScrollBar()->triggerAction(QAbstractSlider::SliderPageStepSub);
    else if (event->key() == Qt::Key_Down || event->key() == Qt::Key_PageDown)
        m_scroll->verticalScrollBar()->triggerAction(QAbstractSlider::SliderPageStepAdd);
    else
        QWidget::keyPressEvent(event);
}

void ChartStack::focusInEvent(QFocusEvent* event)
{
    QWidget::focusInEvent(event);
    showFocus(event->reason() == Qt::TabFocusReason || event->reason() == Qt::BacktabFocusReason);
}

void ChartStack::focusOutEvent(QFocusEvent* event)
{
    QWidget::focusOutEvent(event);
    showFocus(false);
}

void ChartStack::showFocus(bool isShown)
{
    m_showsFocus = isShown;
    update();
}

void ChartStack::paintEvent(QPaintEvent*)
{
    if (!m_showsFocus)
        return;
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(m_theme.palette().accent, 2));
    painter.drawRoundedRect(QRectF(rect()).adjusted(1, 1, -1, -1), 6, 6);
}

} // namespace ringmaster
