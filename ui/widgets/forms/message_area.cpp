// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/forms/message_area.h"

#include "ui/theme/layouts.h"

#include <QEvent>

namespace ringmaster {

MessageArea::MessageArea(QWidget* parent)
    : QScrollArea(parent)
    , m_lines(bareColumn(new QWidget(this), 4))
{
    setWidget(m_lines->parentWidget());
    setWidgetResizable(true);
    setFrameShape(QFrame::NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setFocusPolicy(Qt::NoFocus);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
}

QSize MessageArea::sizeHint() const
{
    return {0, m_lines->hasHeightForWidth() ? m_lines->heightForWidth(viewport()->width())
                                            : m_lines->sizeHint().height()};
}

QSize MessageArea::minimumSizeHint() const
{
    constexpr int oneLine = 20;
    return {0, oneLine};
}

bool MessageArea::viewportEvent(QEvent* event)
{
    if (event->type() == QEvent::LayoutRequest || event->type() == QEvent::Resize)
        updateGeometry();
    return QScrollArea::viewportEvent(event);
}

} // namespace ringmaster
