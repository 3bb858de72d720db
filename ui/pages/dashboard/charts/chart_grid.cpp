// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/dashboard/charts/chart_grid.h"

#include "ui/theme/layouts.h"

#include <QGridLayout>
#include <QKeyEvent>
#include <QPainter>
#include <QScrollArea>
#include <QScrollBar>
#include <QTimer>

#include <algorithm>

namespace ringmaster {

namespace {

constexpr int leastWidthForOneRow = 1100;

} // namespace

ChartGrid::ChartGrid(const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
    , m_scroll(new QScrollArea(this))
    , m_grid(new QGridLayout)
{
    setFocusPolicy(Qt::StrongFocus);
    setAccessibleName(tr("Charts"));
    auto* charts = new QWidget(this);
    QVBoxLayout* layout = bareColumn(charts, 12);
    layout->addLayout(m_grid, 1);
    for (const ChartSpec& spec : chartSpecs()) {
        const int place = static_cast<int>(m_cards.size());
        auto* card = new ChartCard(spec, theme, charts);
        m_cards.append(card);
        card->setSizePolicy(QSizePolicy::Ignored,
                            QSizePolicy::Expanding); // its words do not move the columns
        card->setHidden(place >= mainChartCount);
        connect(card->canvas(), &ChartCanvas::pointed, this, [this](qint64 ms) { setMarker(ms); });
        connect(card->canvas(), &ChartCanvas::left, this, [this] { setMarker(std::nullopt); });
        connect(card->canvas(), &ChartCanvas::chosen, this, &ChartGrid::chosen);
    }
    arrange(2);
    m_scroll->setWidget(charts);
    m_scroll->setWidgetResizable(true);
    m_scroll->setFrameShape(QFrame::NoFrame);
    m_scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_scroll->setFocusPolicy(Qt::NoFocus);
    auto* whole = new QVBoxLayout(this);
    whole->setContentsMargins(2, 2, 2, 2); // for the frame of the focus
    whole->addWidget(m_scroll, 1);
}

void ChartGrid::setFooter(QWidget* footer)
{
    m_scroll->widget()->layout()->addWidget(footer);
}

int ChartGrid::leastRowHeight() const
{
    return m_cards.first()->minimumSizeHint().height();
}

void ChartGrid::arrange(int columns)
{
    if (columns == m_columns)
        return;
    m_columns = columns;
    for (int place = 0; place < m_cards.size(); ++place) {
        m_grid->removeWidget(m_cards.at(place));
        m_grid->addWidget(m_cards.at(place), place / columns, place % columns);
    }
    for (int column = 0; column < mainChartCount; ++column)
        m_grid->setColumnStretch(column, column < columns ? 1 : 0);
}

void ChartGrid::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    arrange(width() >= leastWidthForOneRow ? mainChartCount : 2);
}

QList<ChartCard*> ChartGrid::shownCards() const
{
    return m_showsMore ? m_cards : m_cards.first(mainChartCount);
}

void ChartGrid::showMore(bool isShown)
{
    m_showsMore = isShown;
    for (ChartCard* card : m_cards.sliced(mainChartCount))
        card->setVisible(isShown);
    showContent(m_content);
    // The scroll area learns the new height from the event loop.
    QTimer::singleShot(0, this, [this] {
        if (m_showsMore)
            m_scroll->ensureWidgetVisible(m_cards.last(), 0, 0);
        else
            m_scroll->verticalScrollBar()->setValue(0);
    });
}

QPixmap ChartGrid::picture() const
{
    QWidget* charts = m_scroll->widget();
    QPixmap picture(charts->size() * devicePixelRatioF());
    picture.setDevicePixelRatio(devicePixelRatioF());
    picture.fill(m_theme.palette().background);
    QPainter painter(&picture);
    charts->render(&painter, {}, {}, DrawChildren);
    return picture;
}

void ChartGrid::showContent(const ChartContent& content)
{
    m_content = content;
    m_visible = content.visiblePoints();
    if (m_marker && (*m_marker < content.span.fromMs || *m_marker > content.span.toMs))
        m_marker.reset();
    for (ChartCard* card : shownCards())
        card->canvas()->showContent(m_content);
    showMarker();
}

void ChartGrid::setMarker(std::optional<qint64> ms)
{
    if (ms == m_marker)
        return;
    m_marker = ms;
    showMarker();
    // Screen readers say a change: the values of a chosen moment, but not those of every second.
    QStringList words;
    if (m_marker)
        words.append(markerWords(*m_marker));
    for (const ChartCard* card : shownCards())
        words.append(card->words());
    setAccessibleDescription(words.join(QStringLiteral(", ")));
}

void ChartGrid::showMarker()
{
    for (ChartCard* card : shownCards())
        card->showMarker(m_content, m_visible, m_marker);
}

// Moves the marker to the end of a point's time. Without a marker it begins at the last point. Beyond the
// ends of the visible time, the time moves along.
void ChartGrid::step(int points)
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

void ChartGrid::keyPressEvent(QKeyEvent* event)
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

void ChartGrid::focusInEvent(QFocusEvent* event)
{
    QWidget::focusInEvent(event);
    showFocus(event->reason() == Qt::TabFocusReason || event->reason() == Qt::BacktabFocusReason);
}

void ChartGrid::focusOutEvent(QFocusEvent* event)
{
    QWidget::focusOutEvent(event);
    showFocus(false);
}

void ChartGrid::showFocus(bool isShown)
{
    m_showsFocus = isShown;
    update();
}

void ChartGrid::paintEvent(QPaintEvent*)
{
    if (!m_showsFocus)
        return;
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(m_theme.palette().accent, 2));
    painter.drawRoundedRect(QRectF(rect()).adjusted(1, 1, -1, -1), 6, 6);
}

} // namespace ringmaster
