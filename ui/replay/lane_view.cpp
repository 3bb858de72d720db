// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/replay/lane_view.h"

#include "ui/replay/lane_painter.h"
#include "ui/replay/replay_words.h"
#include "ui/theme/style_sheet.h"

#include <QMouseEvent>
#include <QPainter>
#include <QToolTip>

namespace ringmaster {

LaneView::LaneView(Playback& playback, const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_playback(playback)
    , m_theme(theme)
{
    setAccessibleName(tr("Messages between clients and nodes"));
    setMinimumHeight(qRound(LaneGeometry::heightFor(geometryNow().lanes, LaneGeometry::leastLaneHeight)));
    connect(&playback, &Playback::moved, this, qOverload<>(&QWidget::update));
    connect(&theme, &Theme::changed, this, qOverload<>(&QWidget::update));
}

LaneGeometry LaneView::geometryNow() const
{
    return {size(), static_cast<int>(m_playback.run().nodes().size()) + 1, m_playback.step()};
}

bool LaneView::event(QEvent* event)
{
    if (event->type() != QEvent::ToolTip)
        return QWidget::event(event);
    const auto* help = static_cast<QHelpEvent*>(event);
    const int step = geometryNow().stepAtX(help->x());
    if (help->x() >= LaneGeometry::namesWidth && step < m_playback.stepCount())
        QToolTip::showText(help->globalPos(), plainToolTip(ReplayWords::sentence(m_playback.eventAt(step))),
                           this);
    else
        QToolTip::hideText();
    return true;
}

void LaneView::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    LanePainter(painter, geometryNow(), m_playback, m_theme).paint();
}

void LaneView::mousePressEvent(QMouseEvent* event)
{
    if (event->button() == Qt::LeftButton && event->position().x() >= LaneGeometry::namesWidth)
        m_playback.goToStep(geometryNow().stepAtX(event->position().x()));
}

void LaneView::wheelEvent(QWheelEvent* event)
{
    const bool scrolls =
        parentWidget() && height() > parentWidget()->height() && event->angleDelta().x() == 0;
    if (scrolls)
        return event->ignore(); // not all lanes fit
    m_wheelRest += event->angleDelta().x() + event->angleDelta().y();
    m_playback.goToStep(m_playback.step() - m_wheelRest / QWheelEvent::DefaultDeltasPerStep);
    m_wheelRest %= QWheelEvent::DefaultDeltasPerStep;
}

} // namespace ringmaster
