// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/slides/slide_view.h"

#include "ui/widgets/slides/slide_painter.h"

#include <QKeyEvent>
#include <QPainter>

namespace ringmaster {

SlideView::SlideView(const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
{
    setAttribute(Qt::WA_OpaquePaintEvent);
    setFocusPolicy(Qt::StrongFocus);
    setAccessibleName(tr("The picture; Space goes one message on, and Left goes back"));
    m_travel.setStartValue(0.0);
    m_travel.setEndValue(1.0);
    m_travel.setDuration(220);
    m_travel.setEasingCurve(QEasingCurve::OutCubic);
    connect(&m_travel, &QVariantAnimation::valueChanged, this, qOverload<>(&QWidget::update));
    connect(&m_deck, &SlideDeck::changed, this, &SlideView::follow);
    connect(&theme, &Theme::changed, this, &SlideView::layOutAgain);
}

void SlideView::setFooter(const QString& footer)
{
    if (std::exchange(m_footer, footer) != footer)
        layOutAgain();
}

QString SlideView::nodeAt(QPointF point) const
{
    return m_layout ? m_layout->geometry.nodeAt(SlideLayout::onto(size()).inverted().map(point)) : QString();
}

void SlideView::follow()
{
    if (m_shown == m_deck.current())
        return;
    const bool goesOn = m_deck.index() > 0 && m_deck.slides().at(m_deck.index() - 1) == m_shown;
    m_shown = m_deck.current();
    m_travel.stop();
    if (goesOn && m_shown.isLastMessageNew && isVisible() && !m_theme.isMotionReduced())
        m_travel.start();
    setAccessibleDescription(slideWords(m_shown));
    layOutAgain();
}

void SlideView::layOutAgain()
{
    m_layout.reset();
    update();
}

void SlideView::paintEvent(QPaintEvent* /*event*/)
{
    if (!m_layout)
        m_layout = SlideLayout::of(m_shown, m_footer, m_theme);
    QPainter painter(this);
    const bool travels = m_travel.state() == QAbstractAnimation::Running;
    paintSlide(painter, size(), m_shown, *m_layout, m_theme,
               travels ? m_travel.currentValue().toDouble() : 1);
    if (hasFocus() && !isWindow()) {
        painter.setPen(m_theme.palette().accent);
        painter.drawRoundedRect(rect().adjusted(0, 0, -1, -1), 6, 6);
    }
}

void SlideView::keyPressEvent(QKeyEvent* event)
{
    const bool byStep = event->modifiers().testFlag(Qt::ShiftModifier);
    switch (event->key()) {
    case Qt::Key_Space:
    case Qt::Key_Right:
    case Qt::Key_Down:
    case Qt::Key_PageDown:
        if (byStep && m_deck.slidesAhead() > 0)
            return m_deck.skip(1);
        return m_deck.next();
    case Qt::Key_Left:
    case Qt::Key_Up:
    case Qt::Key_PageUp:
    case Qt::Key_Backspace:
        return byStep ? m_deck.skip(-1) : m_deck.goTo(m_deck.index() - 1);
    case Qt::Key_Home:
        return m_deck.goTo(0);
    case Qt::Key_End:
        return m_deck.goTo(m_deck.slides().size() - 1);
    default:
        QWidget::keyPressEvent(event);
    }
}

} // namespace ringmaster
