// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/servers/fitted_scroll.h"

#include <QEvent>
#include <QLayout>
#include <QScreen>
#include <QScrollBar>

#include <algorithm>

namespace ringmaster {

namespace {

constexpr int leastScrolledHeight = 200;
constexpr int roomBelowDialog = 8;

} // namespace

FittedScroll::FittedScroll(QWidget* content, int width, QWidget* parent)
    : QScrollArea(parent)
{
    setWidget(content);
    setWidgetResizable(true);
    setFocusPolicy(Qt::NoFocus);
    setFrameShape(QFrame::NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setFixedWidth(width);
    fit();
}

void FittedScroll::showEnd()
{
    fit();
    // The range follows when the layouts have run.
    QMetaObject::invokeMethod(
        this, [this] { verticalScrollBar()->triggerAction(QAbstractSlider::SliderToMaximum); },
        Qt::QueuedConnection);
}

bool FittedScroll::eventFilter(QObject* watched, QEvent* event)
{
    if (watched == widget() && event->type() == QEvent::LayoutRequest)
        fit();
    return QScrollArea::eventFilter(watched, event);
}

void FittedScroll::showEvent(QShowEvent* event)
{
    QScrollArea::showEvent(event);
    fit();
}

void FittedScroll::fit()
{
    const QLayout* content = widget()->layout();
    const int needed = content->hasHeightForWidth() ? content->totalHeightForWidth(width())
                                                    : content->totalSizeHint().height();
    int most = needed;
    if (isVisible()) {
        const int rest = window()->layout()->totalSizeHint().height() - maximumHeight();
        const int room =
            screen()->availableGeometry().bottom() - window()->geometry().top() - roomBelowDialog;
        most = std::max(leastScrolledHeight, room - rest);
    }
    setVerticalScrollBarPolicy(needed > most ? Qt::ScrollBarAsNeeded : Qt::ScrollBarAlwaysOff);
    setFixedHeight(std::min(needed, most));
}

} // namespace ringmaster
