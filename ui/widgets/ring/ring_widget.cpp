// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/ring/ring_widget.h"

#include "ui/theme/style_sheet.h"
#include "ui/widgets/ring/key_stops.h"
#include "ui/widgets/ring/ring_words.h"
#include "ui/widgets/ring/walk_cells.h"

#include <QApplication>
#include <QHelpEvent>
#include <QKeyEvent>
#include <QPainter>
#include <QToolTip>

#include <cmath>

namespace ringmaster {

namespace {

constexpr double pixelsPerStop = 34; // under the lens
constexpr int mostExplainedRanges = 16;
constexpr double zoomPerKey = 2;
constexpr double zoomPerNotch = 1.25;
constexpr double placesPerKey = 0.125;
constexpr double placesPerNotch = 0.04;

} // namespace

RingWidget::RingWidget(const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
    , m_painter(theme)
{
    setMouseTracking(true);
    setFocusPolicy(Qt::StrongFocus);
    setAccessibleName(tr("Ring"));
    connect(&theme, &Theme::changed, this, &RingWidget::redraw);
}

void RingWidget::setPicture(const RingPicture& picture)
{
    if (m_picture == picture)
        return;
    m_picture = picture;
    if (m_marks.hovered >= m_picture.spans.size())
        m_marks.hovered = -1;
    describe();
    redraw();
}

void RingWidget::setMarks(const RingMarks& marks)
{
    RingMarks wanted = marks;
    wanted.hovered = m_marks.hovered;
    if (m_marks == wanted)
        return;
    const std::optional<double> before = selectedTurn();
    m_marks = wanted;
    if (const std::optional<double> turn = selectedTurn(); turn && turn != before)
        setView(m_view.showing(*turn));
    describe();
    redraw();
}

void RingWidget::setView(const RingViewport& view)
{
    if (m_view == view)
        return;
    m_view = view;
    hover(-1);
    describe();
    redraw();
    Q_EMIT viewChanged();
}

void RingWidget::zoomIn()
{
    zoomBy(zoomPerKey);
}

void RingWidget::zoomOut()
{
    zoomBy(1 / zoomPerKey);
}

void RingWidget::zoomBy(double factor)
{
    const std::optional<double> turn = selectedTurn();
    const std::optional<double> place = turn ? m_view.placeOf(*turn) : std::nullopt;
    setView(m_view.zoomed(factor, place.value_or(0.5)));
}

std::optional<double> RingWidget::selectedTurn() const
{
    if (m_marks.span >= 0 && m_marks.span < m_picture.spans.size())
        return turnsOf(m_picture.spans.at(m_marks.span).range).middle();
    if (m_marks.key)
        return turnOf(m_marks.key->position);
    return std::nullopt;
}

RingLayout RingWidget::layoutNow() const
{
    RingLayout layout = RingLayout::fitting(rect());
    layout.ring.view = m_view;
    if (m_marks.key && m_view.isWhole())
        layout.ring.view = lensFor(m_picture, slotOf(m_marks.key->position),
                                   pixelsPerStop / layout.ring.outerLength({0, 1}));
    return layout;
}

bool RingWidget::event(QEvent* event)
{
    if (event->type() != QEvent::ToolTip)
        return QWidget::event(event);
    const auto* help = static_cast<QHelpEvent*>(event);
    const int span = spanAt(help->pos());
    QString words = span < 0 ? QString() : spanWords(m_picture, span);
    if (m_marks.key) {
        for (const WalkCell& cell :
             walkCells(m_picture, slotOf(m_marks.key->position), mostExplainedRanges)) {
            if (cell.span == span)
                words += tr("\nFor %1: %2").arg(m_marks.key->label, cellWords(m_picture, cell));
        }
    }
    QToolTip::showText(help->globalPos(), words.isEmpty() ? words : plainToolTip(words), this);
    return true;
}

void RingWidget::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    LabelRoom room(rect());
    const RingLabels labels = RingLabels::of(layoutNow(), m_picture, m_marks, m_theme, room);
    paintRing(painter, labels);
    paintHover(painter, labels);
}

void RingWidget::paintHover(QPainter& painter, const RingLabels& labels) const
{
    m_painter.paintHover(painter, geometryNow(), m_picture, m_marks, labels);
}

void RingWidget::paintRing(QPainter& painter, const RingLabels& labels,
                           const std::function<void()>& paintInside)
{
    m_painter.paint(painter, layoutNow(), m_picture, m_marks, labels, paintInside);
    if (hasFocus() && m_showFocus) {
        const RingGeometry shown = geometryNow();
        painter.setPen(QPen(m_theme.palette().accent, 2));
        painter.setBrush(Qt::NoBrush);
        painter.drawEllipse(shown.centre, shown.inner - 6, shown.inner - 6);
    }
}

void RingWidget::mouseMoveEvent(QMouseEvent* event)
{
    if (m_grip && event->buttons().testFlag(Qt::LeftButton) && !m_view.isWhole())
        drag(event->position());
    else
        hover(spanAt(event->position()));
}

// Turns the ring like a dial, so that the range under the pointer stays there.
void RingWidget::drag(QPointF to)
{
    if (!m_grip->hasMoved && (to - m_grip->at).manhattanLength() < QApplication::startDragDistance())
        return;
    const RingGeometry ring = geometryNow();
    const double turned = wrapped(ring.placeAt(to) - ring.placeAt(m_grip->at) + 0.5) - 0.5;
    m_grip = Grip{to, true};
    setView(m_view.panned(turned));
    setCursor(Qt::ClosedHandCursor);
}

void RingWidget::wheelEvent(QWheelEvent* event)
{
    const QPointF notches = QPointF(event->angleDelta()) / QWheelEvent::DefaultDeltasPerStep;
    if (std::abs(notches.x()) > std::abs(notches.y()))
        setView(m_view.panned(notches.x() * placesPerNotch));
    else
        setView(m_view.zoomed(std::pow(zoomPerNotch, notches.y()), geometryNow().placeAt(event->position())));
    event->accept();
}

void RingWidget::mousePressEvent(QMouseEvent* event)
{
    if (event->button() == Qt::LeftButton)
        m_grip = Grip{event->position()};
    if (std::exchange(m_showFocus, false))
        redraw();
}

void RingWidget::mouseReleaseEvent(QMouseEvent* event)
{
    if (event->button() != Qt::LeftButton || !m_grip)
        return;
    if (std::exchange(m_grip, std::nullopt)->hasMoved)
        return unsetCursor();
    const int span = spanAt(event->position());
    if (span < 0)
        Q_EMIT clearAsked();
    else
        Q_EMIT rangeAsked(m_picture.spans.at(span).range.last);
}

void RingWidget::letGo()
{
    m_grip.reset();
    hover(-1);
}

void RingWidget::leaveEvent(QEvent*)
{
    hover(-1);
}

void RingWidget::keyPressEvent(QKeyEvent* event)
{
    m_showFocus = m_showFocus || (event->key() >= Qt::Key_Left && event->key() <= Qt::Key_Down);
    const bool pans = event->modifiers().testFlag(Qt::ShiftModifier);
    switch (event->key()) {
    case Qt::Key_Left:
        return pans ? setView(m_view.panned(placesPerKey)) : stepNode(-1);
    case Qt::Key_Right:
        return pans ? setView(m_view.panned(-placesPerKey)) : stepNode(1);
    case Qt::Key_Plus:
    case Qt::Key_Equal:
        return zoomIn();
    case Qt::Key_Minus:
        return zoomOut();
    case Qt::Key_0:
        return setView({});
    case Qt::Key_Up:
        return stepRange(-1);
    case Qt::Key_Down:
        return stepRange(1);
    case Qt::Key_Escape:
        Q_EMIT clearAsked();
        return;
    default:
        QWidget::keyPressEvent(event);
    }
}

void RingWidget::focusInEvent(QFocusEvent* event)
{
    const Qt::FocusReason reason = event->reason();
    if (reason != Qt::ActiveWindowFocusReason && reason != Qt::PopupFocusReason)
        m_showFocus = reason == Qt::TabFocusReason || reason == Qt::BacktabFocusReason;
    redraw();
    QWidget::focusInEvent(event);
}

void RingWidget::focusOutEvent(QFocusEvent* event)
{
    redraw();
    QWidget::focusOutEvent(event);
}

int RingWidget::spanAt(QPointF point) const
{
    const std::optional<Slot> slot = geometryNow().slotAt(point);
    return slot ? m_picture.spanAt(*slot) : -1;
}

void RingWidget::hover(int span)
{
    if (span == m_marks.hovered)
        return;
    m_marks.hovered = span;
    setCursor(span < 0 ? Qt::ArrowCursor : Qt::PointingHandCursor);
    update();
}

QStringList RingWidget::nodeNames() const
{
    QStringList names;
    for (const RingLook& member : m_picture.members)
        names.append(member.name);
    return names;
}

void RingWidget::stepNode(int by)
{
    const QStringList names = nodeNames();
    if (names.isEmpty())
        return;
    const qsizetype selected = names.indexOf(m_marks.node);
    const qsizetype from = selected < 0 && by < 0 ? 0 : selected;
    Q_EMIT nodeAsked(names.at((from + by + names.size()) % names.size()));
}

void RingWidget::stepRange(int by)
{
    const int count = static_cast<int>(m_picture.spans.size());
    if (count == 0)
        return;
    int from = m_marks.span;
    if (from < 0 && m_marks.key)
        from = m_picture.spanAt(slotOf(m_marks.key->position));
    if (from < 0)
        from = m_picture.spanAt(m_view.slots().first) - (by > 0 ? 1 : 0);
    Q_EMIT rangeAsked(m_picture.spans.at((from + by + count) % count).range.last);
}

QString RingWidget::description() const
{
    QStringList words{m_picture.headline};
    for (const RingLine& line : m_picture.lines)
        words.append(line.text);
    if (m_marks.span >= 0 && m_marks.span < m_picture.spans.size())
        words.append(spanWords(m_picture, m_marks.span));
    if (m_marks.key)
        words.append(tr("Selected key: %1").arg(m_marks.key->label));
    if (!m_view.isWhole())
        words.append(tr("Zoomed in on %1").arg(shownSlotsWords(m_view)));
    return words.join(QStringLiteral(". "));
}

} // namespace ringmaster
