// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/faults/link_delegate.h"

#include "ui/theme/glyphs.h"
#include "ui/theme/row_painting.h"

#include <QPainter>

namespace ringmaster {

namespace {

constexpr double cellGap = 2;
constexpr double cellPadding = 4;
constexpr double nodeSignSize = 12;
constexpr double linkLineHeight = 16;
constexpr double linkBarHeight = 5;
constexpr double leastBar = 6;

} // namespace

LinkCellLayout LinkCellLayout::fitting(const QRectF& cell, double headlineWidth, double bar, bool hasNote)
{
    LinkCellLayout layout;
    layout.frame = cell.adjusted(cellGap, cellGap, -cellGap, -cellGap);
    const QRectF room = layout.frame.adjusted(cellPadding, 0, -cellPadding, 0);
    const double top = room.center().y() - (hasNote ? linkLineHeight : linkLineHeight / 2);
    layout.headline = QRectF(room.left(), top, qMin(headlineWidth, room.width()), linkLineHeight);
    if (hasNote)
        layout.note = QRectF(room.left(), top + linkLineHeight, room.width(), linkLineHeight);
    const double left = layout.headline.right() + cellPadding;
    if (bar > 0 && room.right() - left >= leastBar)
        layout.bar = QRectF(left, layout.headline.center().y() - linkBarHeight / 2,
                            qMax(leastBar, bar * (room.right() - left)), linkBarHeight);
    return layout;
}

// Where a node would send to itself, its sign helps to find its row and column.
void LinkDelegate::paintNode(QPainter& painter, const QRectF& cell, const QModelIndex& index) const
{
    const Palette& palette = m_theme.palette();
    const QColor ground = mixed(palette.hairline, palette.background, 0.5);
    painter.setPen(Qt::NoPen);
    painter.setBrush(ground);
    painter.drawRoundedRect(LinkCellLayout::fitting(cell, 0, 0, false).frame, 4, 4);
    QRectF sign(0, 0, nodeSignSize, nodeSignSize);
    sign.moveCenter(cell.center());
    const int hue = index.model()->headerData(index.row(), Qt::Vertical, LinkMatrix::CellRole).toInt();
    drawNodeSign(painter, sign, palette, hue, NodeSign::Solid, ground);
}

void LinkDelegate::paintFrame(QPainter& painter, const QRectF& frame, const LinkCell& cell,
                              bool isSelected) const
{
    const Palette& palette = m_theme.palette();
    const bool isBad = cell.trouble.isCut;
    const bool isTroubled = !cell.trouble.isNone();
    const bool isDead = cell.isKnown && !cell.isReachable && !isTroubled;
    painter.setPen(QPen(isBad        ? palette.bad
                        : isTroubled ? palette.warning
                                     : palette.hairline,
                        isTroubled ? 1.5 : 1, isDead ? Qt::DashLine : Qt::SolidLine));
    painter.setBrush(isDead ? palette.background : palette.panel);
    painter.drawRoundedRect(frame, 4, 4);
    if (isBad) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(QBrush(mixed(palette.bad, palette.panel, 0.3), Qt::BDiagPattern));
        painter.drawRoundedRect(frame, 4, 4);
    }
    if (isSelected) {
        painter.setPen(QPen(palette.accent, 2));
        painter.setBrush(Qt::NoBrush);
        painter.drawRoundedRect(frame.adjusted(-1, -1, 1, 1), 5, 5);
    }
}

void LinkDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option,
                         const QModelIndex& index) const
{
    const Palette& palette = m_theme.palette();
    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    const QVariant value = index.data(LinkMatrix::CellRole);
    if (!value.isValid()) {
        paintNode(*painter, option.rect, index);
        painter->restore();
        return;
    }
    const auto cell = value.value<LinkCell>();
    const bool isStrong = !cell.trouble.isNone();
    const QFont font = m_theme.font(isStrong ? FontRole::Strong : FontRole::Body);
    const QString headline = cell.headline();
    const double bar = cell.roundTripMs && !cell.trouble.isCut ? barLength(*cell.roundTripMs) : 0;
    const LinkCellLayout layout = LinkCellLayout::fitting(
        option.rect, QFontMetricsF(font).horizontalAdvance(headline) + 1, bar, !cell.note().isEmpty());
    paintFrame(*painter, layout.frame, cell, option.state.testFlag(QStyle::State_Selected));
    painter->setFont(font);
    painter->setPen(cell.trouble.isCut ? palette.badText
                    : cell.roundTripMs ? palette.text
                                       : palette.secondary);
    paintCut(*painter, layout.headline.toAlignedRect(), Qt::AlignLeft, headline);
    if (!layout.bar.isEmpty()) {
        painter->setPen(Qt::NoPen);
        painter->setBrush(isStrong ? palette.warning : palette.faint);
        painter->drawRoundedRect(layout.bar, 1, 1);
    }
    painter->setFont(m_theme.font(FontRole::Secondary));
    painter->setPen(isStrong ? palette.warningText : palette.secondary);
    if (!layout.note.isEmpty())
        paintCut(*painter, layout.note.toAlignedRect(), Qt::AlignLeft, cell.note());
    painter->restore();
}

} // namespace ringmaster
