// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/servers/server_delegate.h"

#include "ui/theme/row_painting.h"

#include <QPainter>

namespace ringmaster {
namespace {

constexpr int rowButtonHeight = 26;
constexpr int rowButtonWidth = 72;
constexpr int diskBarWidth = 56;

} // namespace

std::optional<NodeAct> quickCommandOf(const NodeRow& node)
{
    if (node.state == NodeState::Paused)
        return NodeAct::Resume;
    if (canStart(node))
        return node.isFormer ? std::nullopt : std::optional(NodeAct::Start);
    return canStop(node) ? std::optional(NodeAct::Kill) : std::nullopt;
}

ServerDelegate::ServerDelegate(const ServerModel& model, const Theme& theme, QObject* parent)
    : QStyledItemDelegate(parent)
    , m_model(model)
    , m_theme(theme)
{}

QRect ServerDelegate::moreButtonIn(const QRect& cell)
{
    return {cell.right() - 8 - rowButtonWidth, cell.top() + (cell.height() - rowButtonHeight) / 2,
            rowButtonWidth, rowButtonHeight};
}

QRect ServerDelegate::quickButtonIn(const QRect& cell)
{
    return moreButtonIn(cell).translated(-rowButtonWidth - 8, 0);
}

void ServerDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option,
                           const QModelIndex& index) const
{
    const ServerRow& row = m_model.rows().at(index.row());
    const auto column = static_cast<ServerColumn>(index.column());
    painter->save();
    paintRowGround(*painter, option, m_theme.palette());
    painter->setRenderHint(QPainter::Antialiasing);
    const QRect box = option.rect.adjusted(8, 0, -8, -1);
    if (column == ServerColumn::Acts)
        paintButtons(*painter, option.rect, row.node);
    else
        paintLines(*painter, box.adjusted(paintSign(*painter, box, row, column), 0, 0, 0),
                   row.cells.value(column), column);
    if (option.state.testFlag(QStyle::State_KeyboardFocusChange))
        paintRowFocus(*painter, option, m_theme.palette());
    painter->restore();
}

int ServerDelegate::paintSign(QPainter& painter, const QRect& box, const ServerRow& row,
                              ServerColumn column) const
{
    const Palette& palette = m_theme.palette();
    const std::optional<Health> health = row.cells.value(column).health;
    const double middle = box.center().y() + 1;
    if (column == ServerColumn::Node) {
        drawNodeSign(painter, QRectF(box.left(), middle - 7, 14, 14), palette, row.node.hue,
                     signOf(row.node.state), palette.panel);
        return 22;
    }
    if (column == ServerColumn::Disk && row.diskUsed) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(palette.hairline);
        painter.drawRoundedRect(QRectF(box.left(), middle - 3, diskBarWidth, 6), 3, 3);
        painter.setBrush(health ? toneColour(*health, palette) : palette.faint);
        painter.drawRoundedRect(QRectF(box.left(), middle - 3, diskBarWidth * *row.diskUsed, 6), 3, 3);
        return diskBarWidth + 8;
    }
    if (!health || (column != ServerColumn::Reboot && column != ServerColumn::Certificate))
        return 0;
    drawHealth(painter, QRectF(box.left(), middle - 5, 10, 10), *health, palette);
    return 16;
}

void ServerDelegate::paintLines(QPainter& painter, const QRect& box, const ServerCell& cell,
                                ServerColumn column) const
{
    const Palette& palette = m_theme.palette();
    const bool isName = column == ServerColumn::Server || column == ServerColumn::Node;
    const bool isQuiet = column > ServerColumn::Version;
    const bool hasTwoLines = !cell.detail.isEmpty() && box.height() > oneLineHeight;
    const QRect first = hasTwoLines ? QRect(box.left(), box.center().y() - 16, box.width(), 18) : box;
    painter.setFont(m_theme.font(isName ? FontRole::Strong : isQuiet ? FontRole::Secondary : FontRole::Body));
    painter.setPen(cell.health ? toneColour(*cell.health, palette)
                   : isQuiet   ? palette.secondary
                               : palette.text);
    paintCut(painter, first, Qt::AlignLeft, cell.text);
    const int beside = painter.fontMetrics().horizontalAdvance(cell.text) + 8;
    painter.setFont(m_theme.font(FontRole::Secondary));
    painter.setPen(palette.secondary);
    paintCut(painter,
             hasTwoLines ? first.translated(0, 17) : box.adjusted(std::min(beside, box.width()), 0, 0, 0),
             Qt::AlignLeft, cell.detail);
}

void ServerDelegate::paintButtons(QPainter& painter, const QRect& cell, const NodeRow& node) const
{
    const Palette& palette = m_theme.palette();
    const auto paintButton = [&](const QRect& box, const QString& text, const QColor& colour) {
        painter.setPen(palette.hairline);
        painter.setBrush(palette.panel);
        painter.drawRoundedRect(QRectF(box).adjusted(0.5, 0.5, -0.5, -0.5), 6, 6);
        painter.setPen(colour);
        paintCut(painter, box, Qt::AlignHCenter, text);
    };
    painter.setFont(m_theme.font(FontRole::Secondary));
    paintButton(moreButtonIn(cell), tr("More ▾"), palette.text);
    const std::optional<NodeAct> command = quickCommandOf(node);
    if (command == NodeAct::Kill)
        paintButton(quickButtonIn(cell), tr("Kill"), palette.text);
    else if (command)
        paintButton(quickButtonIn(cell), command == NodeAct::Start ? tr("Start") : tr("Resume"),
                    palette.accentText);
}

} // namespace ringmaster
