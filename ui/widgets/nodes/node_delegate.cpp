// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/nodes/node_delegate.h"

#include "ui/widgets/nodes/node_list_model.h"

#include <QListView>
#include <QPainter>

namespace ringmaster {
namespace {

constexpr int nodeCardLine = 18;
constexpr int nodeCardSign = 14;
constexpr int nodeLineFlags = Qt::AlignLeft | Qt::AlignTop | Qt::TextSingleLine;

} // namespace

NodeDelegate::NodeDelegate(const Theme& theme, QListView* view)
    : QStyledItemDelegate(view)
    , m_theme(theme)
    , m_view(view)
{}

QSize NodeDelegate::sizeHint(const QStyleOptionViewItem&, const QModelIndex&) const
{
    return m_view->gridSize().expandedTo({leastCellWidth, cellHeight});
}

void NodeDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option,
                         const QModelIndex& index) const
{
    const auto row = index.data(NodeListModel::RowRole).value<NodeRow>();
    const Palette& palette = m_theme.palette();
    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    const bool isSelected = option.state.testFlag(QStyle::State_Selected);
    const bool hasFocus = option.state.testFlag(QStyle::State_HasFocus);
    const QColor edge = option.state.testFlag(QStyle::State_MouseOver) ? palette.faint : palette.hairline;
    painter->setPen(QPen(isSelected || hasFocus ? palette.accent : edge, hasFocus ? 2 : 1));
    painter->setBrush(isSelected ? palette.selection : palette.panel);
    painter->drawRoundedRect(QRectF(option.rect).adjusted(4.5, 4.5, -4.5, -4.5), 6, 6);
    const QRect text = option.rect.adjusted(38, 16, -12, -4);
    const QRectF sign(option.rect.left() + 16, text.top() + 1, nodeCardSign, nodeCardSign);
    drawNodeSign(*painter, sign, palette, row.hue, signOf(row.state), palette.panel);
    paintText(*painter, text, row);
    paintDetails(*painter, text, row);
    painter->restore();
}

void NodeDelegate::paintText(QPainter& painter, const QRect& box, const NodeRow& row) const
{
    const Palette& palette = m_theme.palette();
    painter.setFont(m_theme.font(FontRole::Strong));
    const int nameWidth = std::min(painter.fontMetrics().horizontalAdvance(row.name), box.width() / 2);
    const QString name = painter.fontMetrics().elidedText(row.name, Qt::ElideRight, nameWidth + 1);
    painter.setPen(palette.text);
    painter.drawText(box, nodeLineFlags, name);

    painter.setFont(m_theme.font(FontRole::Secondary));
    painter.setPen(toneColour(healthOf(row.state), palette));
    const QRect state = box.adjusted(nameWidth + 8, 0, 0, 0);
    painter.drawText(state, nodeLineFlags,
                     painter.fontMetrics().elidedText(stateWords(row), Qt::ElideRight, state.width()));
}

void NodeDelegate::paintDetails(QPainter& painter, const QRect& box, const NodeRow& row) const
{
    const Palette& palette = m_theme.palette();
    const auto line = [&](int number) { return box.translated(0, number * nodeCardLine + 2); };
    painter.setPen(palette.secondary);
    const auto elided = [&](const QString& text) {
        return painter.fontMetrics().elidedText(text, Qt::ElideRight, box.width());
    };
    // With hints in the last line, the problem takes the place of the address.
    const bool isProblemAbove = row.hints > 0 && !row.problem.isEmpty();
    painter.drawText(line(1), nodeLineFlags, elided(isProblemAbove ? problemWords(row) : row.address));
    if (row.hints > 0 || !row.problem.isEmpty())
        painter.setPen(row.state == NodeState::Down ? palette.badText : palette.warningText);
    painter.drawText(line(2), nodeLineFlags, elided(detailWords(row)));
}

} // namespace ringmaster
