// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/ring/walk_strip.h"

#include "ui/theme/style_sheet.h"

#include <QHelpEvent>
#include <QKeyEvent>
#include <QPainter>
#include <QToolTip>
#include <QWheelEvent>

#include <cmath>

namespace ringmaster {

namespace {

constexpr double cellWidth = 62; // about; the cells fill the width
constexpr double widthPerZoomStep = 1.3;
constexpr int mostZoomSteps = 3; // in each direction
constexpr double cellTop = 22;
constexpr double cellHeight = 34;

QString captionOf(const WalkCell& cell, const RingLook& owner)
{
    if (cell.part == WalkCell::Part::Repeat)
        return WalkStrip::tr("again");
    if (cell.part == WalkCell::Part::SameZone)
        return WalkStrip::tr("same zone");
    if (owner.down)
        return WalkStrip::tr("down");
    return cell.part == WalkCell::Part::Primary ? WalkStrip::tr("primary") : WalkStrip::tr("fallback");
}

} // namespace

WalkStrip::WalkStrip(const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
{
    setFocusPolicy(Qt::StrongFocus);
    setAccessibleName(tr("The ranges after the key"));
    connect(&theme, &Theme::changed, this, qOverload<>(&QWidget::update));
}

void WalkStrip::setWalk(const RingPicture& picture, std::optional<Slot> from)
{
    const QList<WalkCell> cells = from ? walkCells(picture, *from, mostCells) : QList<WalkCell>();
    if (cells == m_cells && from == m_from && picture.members == m_picture.members)
        return;
    if (from != m_from)
        m_first = 0;
    m_picture = picture;
    m_from = from;
    m_cells = cells;
    QStringList words;
    for (const WalkCell& cell : cells.mid(0, visibleCells()))
        words.append(cellWords(picture, cell));
    setAccessibleDescription(words.join(QStringLiteral(", ")));
    update();
}

int WalkStrip::visibleCells() const
{
    return qMax(3, static_cast<int>(width() / (cellWidth * std::pow(widthPerZoomStep, m_zoom))));
}

QRectF WalkStrip::boxOf(int column) const
{
    const double each = static_cast<double>(width()) / visibleCells();
    return {column * each + 1, cellTop, each - 2, cellHeight};
}

int WalkStrip::cellAt(QPointF point) const
{
    for (int column = 0; column < visibleCells(); ++column) {
        const int cell = m_first + column;
        if (cell < m_cells.size() && boxOf(column).contains(point))
            return cell;
    }
    return -1;
}

void WalkStrip::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setFont(m_theme.font(FontRole::Secondary));
    painter.setPen(m_theme.palette().secondary);
    if (m_cells.isEmpty()) {
        painter.drawText(rect(), Qt::AlignCenter | Qt::TextWordWrap,
                         tr("Select a key to see which nodes hold it, and why."));
        return;
    }
    for (int column = 0; column < visibleCells() && m_first + column < m_cells.size(); ++column)
        paintCell(painter, boxOf(column), m_cells.at(m_first + column));
    if (hasFocus()) {
        painter.setPen(QPen(m_theme.palette().accent, 2));
        painter.setBrush(Qt::NoBrush);
        painter.drawRoundedRect(QRectF(rect()).adjusted(1, cellTop - 3, -1, -17), 4, 4);
    }
}

void WalkStrip::paintCell(QPainter& painter, const QRectF& box, const WalkCell& cell) const
{
    const Palette& palette = m_theme.palette();
    const RingSpan& span = m_picture.spans.at(cell.span);
    const RingLook& look = m_picture.members.at(span.member);
    const QColor hue = palette.node(look.hue);
    const bool isPrimary = cell.part == WalkCell::Part::Primary;
    const bool isFallback = cell.part == WalkCell::Part::Fallback;
    painter.setPen(QPen(hue, isPrimary ? 2 : 1, isFallback ? Qt::DashLine : Qt::SolidLine));
    painter.setBrush(isPrimary ? mixed(hue, palette.background, 0.3) : palette.background);
    painter.setOpacity(isPrimary || isFallback ? 1 : 0.45);
    painter.drawRoundedRect(box, 3, 3);
    if (look.down) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(QBrush(hue, Qt::BDiagPattern));
        painter.drawRoundedRect(box, 3, 3);
    }
    painter.setPen(palette.text);
    painter.setFont(m_theme.font(isPrimary ? FontRole::Strong : FontRole::Secondary));
    painter.drawText(box, Qt::AlignCenter,
                     painter.fontMetrics().elidedText(look.name, Qt::ElideRight, int(box.width()) - 4));
    painter.setFont(m_theme.font(FontRole::Secondary));
    if (isPrimary)
        painter.drawText(QRectF(box.left(), 0, box.width(), cellTop - 2), Qt::AlignHCenter | Qt::AlignBottom,
                         QString::number(cell.place));
    painter.setPen(palette.secondary);
    const QString below = captionOf(cell, look);
    if (m_zoom >= 0 || painter.fontMetrics().horizontalAdvance(below) <= box.width())
        painter.drawText(QRectF(box.left() - 1, box.bottom() + 2, box.width() + 2, 16), Qt::AlignCenter,
                         below);
    painter.setOpacity(1);
}

bool WalkStrip::event(QEvent* event)
{
    if (event->type() != QEvent::ToolTip)
        return QWidget::event(event);
    const auto* help = static_cast<QHelpEvent*>(event);
    const int cell = cellAt(help->pos());
    if (cell < 0)
        QToolTip::hideText();
    else
        QToolTip::showText(help->globalPos(),
                           plainToolTip(cellWords(m_picture, m_cells.at(cell)) + QLatin1Char('\n') +
                                        spanWords(m_picture, m_cells.at(cell).span)),
                           this);
    return true;
}

void WalkStrip::mousePressEvent(QMouseEvent* event)
{
    const int cell = cellAt(event->position());
    if (cell >= 0)
        Q_EMIT rangeAsked(m_picture.spans.at(m_cells.at(cell).span).range.last);
}

void WalkStrip::slide(int by)
{
    m_first = qBound(0, m_first + by, qMax(0, static_cast<int>(m_cells.size()) - visibleCells()));
    update();
}

void WalkStrip::zoom(int steps)
{
    m_zoom = qBound(-mostZoomSteps, m_zoom + steps, mostZoomSteps);
    slide(0);
}

void WalkStrip::wheelEvent(QWheelEvent* event)
{
    const QPoint turned = event->angleDelta();
    const int step = qBound(-1, turned.x() + turned.y(), 1);
    if (event->modifiers().testFlag(Qt::ControlModifier))
        zoom(step);
    else
        slide(-step);
    event->accept();
}

void WalkStrip::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Left)
        return slide(-1);
    if (event->key() == Qt::Key_Right)
        return slide(1);
    if (event->key() == Qt::Key_Plus || event->key() == Qt::Key_Equal)
        return zoom(1);
    if (event->key() == Qt::Key_Minus)
        return zoom(-1);
    QWidget::keyPressEvent(event);
}

} // namespace ringmaster
